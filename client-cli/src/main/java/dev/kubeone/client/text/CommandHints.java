package dev.kubeone.client.text;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Completes the commands that messages suggest, so that they can be pasted. Workers do not know the name of the manifest's file.
 *
 * @param flags the flags with which the current command selected its manifest, or "" if it has none
 */
public record CommandHints(String flags) {
    public static final CommandHints NONE = new CommandHints("");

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
        return new CommandHints(options.stream()
                .filter(option -> !option.getValue().isEmpty())
                .map(option -> option.getKey() + " " + quoted(option.getValue()))
                .collect(Collectors.joining(" ")));
    }

    public String complete(String line) {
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
