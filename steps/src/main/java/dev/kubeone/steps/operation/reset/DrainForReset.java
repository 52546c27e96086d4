package dev.kubeone.steps.operation.reset;

import dev.kubeone.model.manifest.DrainPolicy;
import dev.kubeone.model.manifest.DrainPolicy.Pods;
import dev.kubeone.model.manifest.DrainPolicy.Then;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.drain.DrainNode;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Optional;

/** Plans the drain for a reset. Pods terminate gracefully, but the drain does not wait for capacity on other nodes. */
public final class DrainForReset {
    /** Allows time for pods that can move. Most budgets cannot be met while the whole cluster is being removed. */
    private static final int BUDGETS_COUNT_SECONDS = 30;

    private static final DrainPolicy POLICY =
            new DrainPolicy(BUDGETS_COUNT_SECONDS, 0, 0, Then.force, "start-reset", Pods.evict, Pods.evict, List.of());
    private static final DrainNode DRAIN = new DrainNode();

    private DrainForReset() {}

    /** Needed if the host and the API are reachable and the host has a node. */
    public static Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var possible = view.facts().api().reachable() && host.facts().reachable() && host.node() != null;
        return possible
                ? DRAIN.planned(host, "its pods must terminate gracefully", POLICY, Optional.empty())
                : Optional.empty();
    }
}
