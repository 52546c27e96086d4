package dev.kubeone.client.text;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Completes the commands that messages suggest, so that they can be pasted. Workers do not know the name of the manifest's file.
 *
 * @param flags the flags with which the current command selected its manifest, or "" if it has none
 * @param server the flags with which it selected the Temporal server, or ""
 */
public record CommandHints(String flags, String server) {
    public static final CommandHints NONE = new CommandHints("", "");

    /** The program's name before a command, except one that manages local mode. */
    private static final Pattern PROGRAM = Pattern.compile("(?<![\\w/])kubeone-client (?!local\\b)(?=[a-z])");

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

    /** @param options pairs of a flag and its value; those with an empty value are omitted */
    public static CommandHints of(List<Map.Entry<String, String>> options) {
        return new CommandHints(joined(options), "");
    }

    public CommandHints onServer(List<Map.Entry<String, String>> options) {
        return new CommandHints(flags, joined(options));
    }

    private static String joined(List<Map.Entry<String, String>> options) {
        return options.stream()
                .filter(option -> !option.getValue().isEmpty())
                .map(option -> option.getKey() + " " + quoted(option.getValue()))
                .collect(Collectors.joining(" "));
    }

    public String complete(String line) {
        var completed = withManifest(line);
        return server.isEmpty()
                ? completed
                : PROGRAM.matcher(completed).replaceAll("$0" + Matcher.quoteReplacement(server) + " ");
    }

    private String withManifest(String line) {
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
