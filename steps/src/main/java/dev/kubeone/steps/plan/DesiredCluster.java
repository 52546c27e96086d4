package dev.kubeone.steps.plan;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.steps.addons.objects.Components;

/**
 * What a run is asked for.
 *
 * @param components makes the objects of all that runs beside Kubernetes
 * @param files everything that came with the manifest; older histories have none
 * @param options what was asked of the run besides its manifest
 */
public record DesiredCluster(KubeOneCluster manifest, Components components, FileBundle files, RunOptions options) {
    public DesiredCluster {
        files = files == null ? FileBundle.EMPTY : files;
    }

    /** A manifest alone. */
    public static DesiredCluster of(KubeOneCluster manifest, Components components) {
        return new DesiredCluster(manifest, components, FileBundle.EMPTY, RunOptions.NONE);
    }

    /** The same, asked for something else. */
    public DesiredCluster with(RunOptions other) {
        return new DesiredCluster(manifest, components, files, other);
    }

    /** The same, only that another version is wanted. */
    DesiredCluster to(String version) {
        var varied = manifest.toBuilder().versions(new Versions(version)).build();
        return new DesiredCluster(varied, components, files, options);
    }
}
