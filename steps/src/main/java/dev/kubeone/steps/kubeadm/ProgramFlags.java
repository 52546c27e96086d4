package dev.kubeone.steps.kubeadm;

import dev.kubeone.model.manifest.ControlPlaneComponents.Component;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Flags and feature gates that the manifest gives the control plane's programs, for scripts that try them beforehand. Those of
 * the product fit every release that it supports.
 */
public final class ProgramFlags {
    /** What such a script must know: flags as on a command line, one a line; nothing for a program without any. */
    public record Inputs(
            Optional<String> apiServerFlags, Optional<String> controllerManagerFlags, Optional<String> schedulerFlags) {
        /** Where nothing of the control plane runs. */
        public static final Inputs NONE = new Inputs(Optional.empty(), Optional.empty(), Optional.empty());
    }

    private ProgramFlags() {}

    /** Those of all three. */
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
