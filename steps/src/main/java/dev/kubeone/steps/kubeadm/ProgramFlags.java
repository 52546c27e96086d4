package dev.kubeone.steps.kubeadm;

import dev.kubeone.catalog.releases.KubernetesReleases;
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
    /**
     * Flags in command-line form, one per line; empty for a component without flags.
     *
     * @param etcdTag of the image that gets etcd's flags; present only with them
     */
    public record Inputs(
            Optional<String> apiServerFlags,
            Optional<String> controllerManagerFlags,
            Optional<String> schedulerFlags,
            Optional<String> etcdFlags,
            Optional<String> etcdTag) {
        /** For hosts without control plane components. */
        public static final Inputs NONE =
                new Inputs(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    private ProgramFlags() {}

    public static Inputs of(KubeOneCluster manifest) {
        var components = manifest.controlPlaneComponents();
        var etcd = lines(ComponentArguments.overridden(new TreeMap<>(), components.etcd()));
        return new Inputs(
                lines(components.apiServer()),
                lines(components.controllerManager()),
                lines(components.scheduler()),
                etcd,
                etcd.flatMap(any -> etcdTag(manifest)));
    }

    /** Returns the tag that the manifest selects, or else kubeadm's. */
    public static Optional<String> etcdTag(KubeOneCluster manifest) {
        var version = manifest.versions().kubernetes();
        return manifest.controlPlaneComponents()
                .etcd()
                .imageTag(version)
                .or(() -> KubernetesReleases.bundled()
                        .of(version)
                        .map(release -> release.imageTagsOf(version).etcd()));
    }

    private static Optional<String> lines(Component component) {
        return lines(ComponentArguments.own(new TreeMap<>(), component));
    }

    private static Optional<String> lines(List<Map<String, String>> arguments) {
        return Optional.of(arguments.stream()
                        .map(argument -> "--" + argument.get("name") + "=" + argument.get("value"))
                        .collect(Collectors.joining("\n")))
                .filter(text -> !text.isEmpty());
    }
}
