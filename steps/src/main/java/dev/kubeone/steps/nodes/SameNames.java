package dev.kubeone.steps.nodes;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;

/**
 * Checks that each host's node name matches its hostname in the manifest. Otherwise messages would refer to the wrong
 * node.
 */
public final class SameNames extends HostGuard {
    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var wanted = host.config().hostname();
        var cluster = host.facts().cluster();
        var node = cluster.nodeName();
        // Another guard reports nodes of other clusters.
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
