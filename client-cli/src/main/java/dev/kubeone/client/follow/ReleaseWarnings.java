package dev.kubeone.client.follow;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ReleaseSupport;
import dev.kubeone.model.plan.RunKind;
import java.time.Clock;
import java.util.List;

/** Warnings about an unsupported Kubernetes release, for the runs that can install one. */
public final class ReleaseWarnings {
    private ReleaseWarnings() {}

    public static List<String> of(RunKind kind, KubeOneCluster manifest, Clock clock) {
        return kind.appliesManifest() ? ReleaseSupport.warnings(manifest, clock) : List.of();
    }
}
