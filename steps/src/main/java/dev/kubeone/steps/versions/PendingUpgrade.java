package dev.kubeone.steps.versions;

import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.steps.drain.UncordonNode;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognizes a node that an upgrade has omitted or not finished. An upgrade records a node's files last, so on a node
 * whose files are recorded at the manifest's version, another kubelet is drift instead.
 */
public final class PendingUpgrade {
    private PendingUpgrade() {}

    /** Returns what the upgrade has left to do on the node, or empty if nothing. */
    public static Optional<String> of(ClusterView view, HostView host) {
        var unfinished = host.facts().components().unfinished();
        if (!unfinished.isEmpty()) {
            return Optional.of("its upgrade to " + unfinished + " has not finished");
        }
        if (host.facts().record().version().equals(view.version())) {
            return Optional.empty();
        }
        return olderKubelet(view, host)
                .map(runs -> "the node runs Kubernetes " + runs + ", not " + view.version())
                .or(() -> Optional.of("an earlier run left the node cordoned")
                        .filter(any -> UncordonNode.cordonedByUs(host)));
    }

    private static Optional<KubernetesVersion> olderKubelet(ClusterView view, HostView host) {
        var wanted = KubernetesVersion.parse(view.version()).orElseThrow();
        return Stream.of(
                        host.node() == null ? "" : host.node().kubeletVersion(),
                        host.facts().software().kubelet())
                .flatMap(version -> KubernetesVersion.parse(version).stream())
                .filter(version -> version.compareTo(wanted) < 0)
                .findFirst();
    }
}
