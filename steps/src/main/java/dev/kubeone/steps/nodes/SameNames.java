package dev.kubeone.steps.nodes;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;

/** Each host is the node that the manifest calls it: else every text names another node than the one that is changed. */
public final class SameNames extends HostGuard {
    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var wanted = host.config().hostname();
        var cluster = host.facts().cluster();
        var node = cluster.nodeName();
        // A node of another cluster is told by a guard of its own.
        var ours = cluster.owner().isEmpty()
                || cluster.owner().equals(view.manifest().name());
        if (!host.member() || !ours || wanted.isEmpty() || node.isEmpty() || wanted.equalsIgnoreCase(node)) {
            return Optional.empty();
        }
        return Problem.of(
                "the host at " + host.config().publicAddress() + " is the node " + node
                        + ", but its hostname in the manifest is " + wanted,
                "set hostname: " + node + " in the manifest; a node cannot be renamed without a reset");
    }
}
