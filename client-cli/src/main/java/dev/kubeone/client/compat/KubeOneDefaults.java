package dev.kubeone.client.compat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** The flags that the {@code kubeone} launcher adds. They precede the user's flags, which therefore override them. */
public final class KubeOneDefaults {
    private static final List<String> EVERYWHERE = List.of("--accept-new-host-keys");

    private static final Map<String, List<String>> BY_COMMAND = Map.of(
            "reset",
            List.of("--remove-volumes", "--remove-lb-services"),
            "install",
            List.of("--auto-approve"),
            "upgrade",
            List.of("--auto-approve"),
            "status",
            List.of("--manifest=kubeone.yaml"),
            "config print",
            List.of("--provider=aws"));

    private KubeOneDefaults() {}

    /** @param hasArgument whether the user gave an argument, such as a cluster name in place of the manifest */
    public static List<String> of(CommandSpec command, boolean hasArgument) {
        var name = command.qualifiedName().replaceFirst("\\S+ ?", "");
        var own = hasArgument ? List.<String>of() : BY_COMMAND.getOrDefault(name, List.of());
        return Stream.concat(own.stream(), EVERYWHERE.stream())
                .filter(flag -> command.findOption(flag.split("=", 2)[0]) != null)
                .toList();
    }
}
