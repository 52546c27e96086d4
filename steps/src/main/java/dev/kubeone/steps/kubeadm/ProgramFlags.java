package dev.kubeone.steps.kubeadm;

import dev.kubeone.model.manifest.ControlPlaneComponents.Component;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The control plane flags and feature gates from the manifest, for scripts that validate them in advance. Built-in
 * flags are valid in every supported release.
 */
public final class ProgramFlags {
    /** Flags in command-line form, one per line; empty for a component without flags. */
    public record Inputs(
            Optional<String> apiServerFlags, Optional<String> controllerManagerFlags, Optional<String> schedulerFlags) {
        /** For hosts without control plane components. */
        public static final Inputs NONE = new Inputs(Optional.empty(), Optional.empty(), Optional.empty());
    }

    private ProgramFlags() {}

    public static Inputs of(KubeOneCluster manifest) {
        var components = manifest.controlPlaneComponents();
        return new Inputs(
                lines(components.apiServer()), lines(components.controllerManager()), lines(components.scheduler()));
    }

    private static Optional<String> lines(Component component) {
        List<Map<String, String>> arguments = ComponentArguments.own(new TreeMap<>(), component);
        return Optional.of(arguments.stream()
                        .map(argument -> "--" + argument.get("name") + "=" + argument.get("value"))
                        .collect(Collectors.joining("\n")))
                .filter(text -> !text.isEmpty());
    }
}
