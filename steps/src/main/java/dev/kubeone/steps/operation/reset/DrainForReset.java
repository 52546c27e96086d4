package dev.kubeone.steps.operation.reset;

import dev.kubeone.model.manifest.DrainPolicy;
import dev.kubeone.model.manifest.DrainPolicy.Pods;
import dev.kubeone.model.manifest.DrainPolicy.Then;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.drain.DrainNode;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.Optional;

/** When a node is drained in a reset, and how: pods get their time to end, but nothing waits for room elsewhere. */
public final class DrainForReset {
    /** For pods that do have another node; in a cluster that goes as a whole, most budgets can never be met. */
    private static final int BUDGETS_COUNT_SECONDS = 30;

    private static final DrainPolicy POLICY =
            new DrainPolicy(BUDGETS_COUNT_SECONDS, 0, 0, Then.force, "start-reset", Pods.evict, Pods.evict);
    private static final DrainNode DRAIN = new DrainNode();

    private DrainForReset() {}

    /** Needed on a host that answers and has a node in an API that answers. */
    public static Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var possible = view.facts().api().reachable() && host.facts().reachable() && host.node() != null;
        return possible
                ? DRAIN.planned(host, "its pods must terminate gracefully", POLICY, Optional.empty())
                : Optional.empty();
    }

    public static DrainNode step() {
        return DRAIN;
    }
}
