package dev.kubeone.steps.nodes;

import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;

/** Blocks the run if a host belongs to another cluster. */
public final class NotInAnotherCluster extends HostGuard {
    private static final ClusterState ONLY_DATA =
            ClusterState.NONE.toBuilder().etcdData(true).build();

    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var cluster = host.facts().cluster();
        var name = view.manifest().name();
        if (!cluster.owner().isEmpty() && !cluster.owner().equals(name)) {
            return Problem.of(
                    "the host belongs to cluster " + cluster.owner(),
                    "remove it from this manifest, or reset it with the other manifest first");
        }
        if (cluster.owner().isEmpty() && cluster.equals(ONLY_DATA)) {
            return Problem.of(
                    "/var/lib/etcd contains data from a previous cluster",
                    "move /var/lib/etcd/member elsewhere if you might need it; otherwise delete it");
        }
        if (cluster.owner().isEmpty() && cluster.any() && host.node() == null && !Ownership.isForeign(view)) {
            var where = cluster.server().isEmpty() ? "" : " (" + cluster.server() + ")";
            return Problem.of(
                    "the host belongs to another Kubernetes cluster" + where,
                    "remove it from this manifest; to manage that cluster, list its hosts in a manifest and run"
                            + " kubeone-client apply --adopt");
        }
        return Optional.empty();
    }
}
