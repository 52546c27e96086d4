package dev.kubeone.steps.drain;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that admission webhooks will not block the run. An unavailable webhook rejects changes to nodes and pods,
 * including evictions. A webhook that intercepts its own pods cannot recover if they all run on a drained node.
 */
public final class WebhooksAnswer implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var safety = view.facts().api().safety();
        var silent = safety.webhooks().stream()
                .map(webhook -> blocker(
                        "",
                        webhook + " has no ready pod, so the API server rejects all requests that it matches",
                        "restore its Service, or delete the webhook configuration"));
        var alone = safety.webhooksOnOneNode().stream()
                .map(
                        webhook -> blocker(
                                "",
                                webhook
                                        + " intercepts its own pods and has no replica on another node, so they cannot be recreated after eviction",
                                "run the pods on two nodes, or exempt them with the webhook's namespaceSelector or objectSelector"));
        return Stream.concat(silent, alone).toList();
    }
}
