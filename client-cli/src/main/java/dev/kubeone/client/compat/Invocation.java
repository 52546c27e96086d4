package dev.kubeone.client.compat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Rewrites a command line for the parser. KubeOne accepts {@code -m}, {@code -t} and {@code -c} anywhere and for every
 * command, whereas here they belong to the commands that read them.
 */
public final class Invocation {
    private static final String MANIFEST = "--manifest";
    private static final Map<String, String> GLOBAL = Map.of("m", MANIFEST, "t", "--tfjson", "c", "--credentials");
    private static final Pattern SHORT_GLOBAL = Pattern.compile("(?s)-([vd]*)([mtc])(=?)(.*)");

    /** Older releases take the manifest as an argument of these commands. */
    private static final Set<String> MANIFEST_ARGUMENT = Set.of("install", "upgrade", "reset");

    /** The argument of these commands can also be a cluster name. */
    private static final Set<String> MANIFEST_OR_CLUSTER = Set.of("kubeconfig", "status");

    private final Dialect dialect;
    private final Deque<String> rest;
    private final List<String> path = new ArrayList<>();
    private final List<Global> globals = new ArrayList<>();
    private final List<String> others = new ArrayList<>();
    private CommandSpec command;
    private boolean hasArgument;

    private record Global(String name, String value) {}

    private Invocation(Dialect dialect, CommandSpec root, String... arguments) {
        this.dialect = dialect;
        this.command = root;
        this.rest = new ArrayDeque<>(List.of(arguments));
    }

    /** Returns the command names, followed by the defaults of the dialect and then the user's flags. */
    public static String[] arranged(Dialect dialect, CommandSpec root, String... arguments) {
        var invocation = new Invocation(dialect, root, arguments);
        while (!invocation.rest.isEmpty()) {
            invocation.take(invocation.rest.remove());
        }
        return invocation.words();
    }

    private void take(String word) {
        var subcommand = command.subcommands().get(word);
        if (word.equals("--")) {
            others.add(word);
            others.addAll(rest);
            rest.clear();
        } else if (word.startsWith("-") && word.length() > 1) {
            flag(word);
        } else if (subcommand != null && !hasArgument) {
            path.add(word);
            command = subcommand.getCommandSpec();
        } else if (word.equals("help") && path.isEmpty() && !hasArgument) {
            others.add("--help");
        } else if (isManifest(word)) {
            globals.add(new Global(MANIFEST, word));
        } else {
            hasArgument = true;
            others.add(word);
        }
    }

    private boolean isManifest(String word) {
        var name = String.join(" ", path);
        return dialect == Dialect.KUBEONE
                && (MANIFEST_ARGUMENT.contains(name)
                        || (MANIFEST_OR_CLUSTER.contains(name) && word.matches(".*(/.*|\\.ya?ml)")));
    }

    private void flag(String word) {
        var parts = word.split("=", 2);
        var brief = SHORT_GLOBAL.matcher(word);
        if (GLOBAL.containsValue(parts[0]) && (parts.length == 2 || hasValue())) {
            globals.add(new Global(parts[0], parts.length == 2 ? parts[1] : rest.remove()));
        } else if (brief.matches() && (word.length() > brief.end(2) || hasValue())) {
            if (!brief.group(1).isEmpty()) {
                others.add("-" + brief.group(1));
            }
            var value = word.length() > brief.end(2) ? brief.group(4) : rest.remove();
            globals.add(new Global(GLOBAL.getOrDefault(brief.group(2), ""), value));
        } else {
            others.add(word);
            if (takesValue(word) && !rest.isEmpty()) {
                others.add(rest.remove());
            }
        }
    }

    /** A following flag means that the value was left out, which the parser reports. */
    private boolean hasValue() {
        return !rest.isEmpty() && !rest.element().matches("-.+");
    }

    /** In a group of short flags such as {@code -ym}, only the last one can take the next word. */
    private boolean takesValue(String word) {
        if (word.startsWith("--")) {
            return needsValue(word);
        }
        for (var at = 1; at < word.length(); at++) {
            if (needsValue("-" + word.charAt(at))) {
                return at == word.length() - 1;
            }
        }
        return false;
    }

    private boolean needsValue(String name) {
        var option = command.optionsMap().get(name);
        return option != null && option.arity().min() > 0;
    }

    private String[] words() {
        var given = globals.stream()
                .filter(global -> dialect == Dialect.CLIENT || command.findOption(global.name()) != null)
                .map(global -> global.name() + "=" + global.value());
        var defaults = dialect == Dialect.KUBEONE ? KubeOneDefaults.of(command, hasArgument) : List.<String>of();
        return Stream.of(path.stream(), defaults.stream(), given, others.stream())
                .flatMap(words -> words)
                .toArray(String[]::new);
    }
}
