package dev.kubeone.steps.etcd.storage;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.kubeadm.ProgramFlags;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.NodeVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Compares the running etcd with the version that the manifest selects and with upstream's upgrade requirements. */
public final class EtcdVersion implements Guard {
    private static final String FIELD = "controlPlaneComponents.etcd.version";

    /** The image tag that the manifest selects for its Kubernetes version. */
    public static Optional<String> selected(ClusterView view) {
        return view.manifest().controlPlaneComponents().etcd().imageTag(view.version());
    }

    /** Whether an upgrade replaces the host's etcd with a newer one. */
    static boolean changes(ClusterView view, HostView host) {
        return NodeVersion.controlPlaneDiffers(view, host)
                && running(host).filter(is -> is.compareTo(target(view)) < 0).isPresent();
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var version = view.manifest().controlPlaneComponents().etcd().version();
        if (version.isEmpty()) {
            return List.of();
        }
        var target = target(view);
        if (selected(view).isEmpty()) {
            return List.of(blocker(
                    "",
                    FIELD + " is " + version + ", but Kubernetes " + view.version() + " uses etcd " + target,
                    "remove the field, or set it to a patch version of etcd " + target.major() + "." + target.minor()));
        }
        return view.controlPlanes().stream()
                .flatMap(host -> running(host).filter(is -> is.compareTo(target) > 0).stream()
                        .map(is -> blocker(
                                host.name(),
                                "etcd " + is + " cannot be downgraded to " + version,
                                "remove " + FIELD + ", or set it to " + is + " or later")))
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        var oldest = view.controlPlanes().stream()
                .filter(host -> changes(view, host))
                .flatMap(host -> running(host).stream())
                .min(Comparator.naturalOrder());
        return oldest.stream()
                .flatMap(is -> KubernetesReleases.bundled().etcdUpgradesFrom().stream()
                        .flatMap(text -> KubernetesVersion.parse(text).stream())
                        .filter(least -> is.compareTo(least) < 0
                                && least.minor() < target(view).minor())
                        .map(least -> "etcd's upgrade guide requires " + least + " or later before " + least.major()
                                + "."
                                + (least.minor() + 1) + ", but the cluster runs " + is + " → to follow it, first apply "
                                + FIELD + ": " + least + " with a Kubernetes version that uses etcd " + least.major()
                                + "." + least.minor()))
                .toList();
    }

    private static Optional<KubernetesVersion> running(HostView host) {
        return KubernetesVersion.parse(host.facts().components().version("etcd"));
    }

    private static KubernetesVersion target(ClusterView view) {
        return ProgramFlags.etcdTag(view.manifest())
                .flatMap(KubernetesVersion::parse)
                .orElseThrow();
    }
}
