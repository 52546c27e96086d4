package dev.kubeone.client.text;

import dev.kubeone.model.run.LeftBehind;
import dev.kubeone.workflows.contract.StartCommand;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Completes the commands that messages suggest, so that they can be pasted. Workers do not know the name of the manifest's file.
 *
 * @param command the command that the messages are about
 * @param server the flags with which the current command selected the Temporal server
 * @param directory paths below it are shown as relative ones
 */
public record CommandHints(StartCommand command, List<String> server, Path directory) {
    public static final CommandHints NONE = new CommandHints(StartCommand.UNKNOWN, List.of(), Path.of(""));

    private static final Pattern SAME_RUN =
            Pattern.compile("the same command again|kubeone-client [\\w -]+" + Pattern.quote(LeftBehind.AS_STARTED));
    private static final Pattern SAME_ROLLOUT = Pattern.compile("kubeone-client fleet \\w+ -f FILE");

    /** The program's name before a command, except one that manages local mode. */
    private static final Pattern PROGRAM = Pattern.compile("(?<![\\w/])kubeone-client (?!local\\b)(?=([a-z][a-z-]*))");

    public static final String ASK_SUDO_PASSWORD = "--ask-sudo-password";

    /** These act on a run, which has its password, or on the server. */
    private static final Set<String> WITHOUT_LOGIN = Set.of(
            "approve",
            "cancel",
            "force",
            "history",
            "list",
            "pause",
            "resume",
            "retry",
            "schedule",
            "set",
            "skip",
            "watch");

    /** The commands that messages suggest and that read a manifest. */
    public static final List<String> COMMANDS = List.of(
            "apply",
            "backup create",
            "backup list",
            "etcd defragment",
            "etcd disarm",
            "etcd recover",
            "etcd status",
            "reconcile",
            "restore latest",
            "start-install",
            "start-reset",
            "start-upgrade");

    private static final String DEFAULT = "-m kubeone.yaml";

    private static final Pattern WITHOUT_MANIFEST = Pattern.compile("kubeone-client (" + String.join("|", COMMANDS)
            + ")(?![\\w-])( --(accept-loss|fix|from) [\\w,-]+| --[a-z-]+| -y)*+(?! -m )");

    /** For messages about a run that another command has started. */
    public CommandHints about(StartCommand other) {
        return new CommandHints(other, server, directory);
    }

    public String complete(String line) {
        var rollout = command.arguments().contains("-f");
        if (!rollout && command.manifest().isEmpty()) {
            return onServer(line);
        }
        return Stream.of((rollout ? SAME_ROLLOUT : SAME_RUN).split(line, -1))
                .map(part -> onServer(withManifest(part)))
                .collect(Collectors.joining(again()));
    }

    public List<String> complete(List<String> lines) {
        return lines.stream().map(this::complete).toList();
    }

    private String again() {
        return (command.launcher() ? "kubeone " : "kubeone-client ")
                + joined(Stream.of(server, command.arguments(), command.manifest())
                        .flatMap(List::stream)
                        .toList());
    }

    private String onServer(String line) {
        return server.isEmpty()
                ? line
                : PROGRAM.matcher(line)
                        .replaceAll(program -> Matcher.quoteReplacement(program.group() + flagsFor(program.group(1))));
    }

    private String flagsFor(String command) {
        return server.stream()
                .filter(flag -> !flag.equals(ASK_SUDO_PASSWORD) || !WITHOUT_LOGIN.contains(command))
                .map(flag -> joined(List.of(flag)) + " ")
                .collect(Collectors.joining());
    }

    /** A memo is not signed, so its words must not be able to control the shell or the terminal. */
    private String joined(List<String> words) {
        var here = directory.toAbsolutePath() + "/";
        return words.stream()
                .map(word -> word.startsWith(here) ? word.substring(here.length()) : word)
                .map(word -> quoted(word.replaceAll("\\p{Cc}", "?")))
                .collect(Collectors.joining(" "));
    }

    private String withManifest(String line) {
        var flags = joined(command.manifest());
        if (flags.isEmpty() || !line.contains("kubeone-client ")) {
            return line;
        }
        var all = flags.equals(DEFAULT) ? line : WITHOUT_MANIFEST.matcher(line).replaceAll("$0 -m FILE");
        return all.replace("-m FILE", flags);
    }

    private static String quoted(String word) {
        return word.matches("[\\w./:=@%+,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
