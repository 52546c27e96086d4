package dev.kubeone.steps.drain;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.HostStep;
import java.util.List;
import java.util.Optional;

/** Surrounds a step with a drain of its node, if the step needs one. */
public final class Drained {
    private static final DrainNode DRAIN = new DrainNode();
    private static final UncordonNode UNCORDON = new UncordonNode();

    private Drained() {}

    /** Returns the steps to run, in order. */
    public static List<PlannedStep> withDrainIfNeeded(
            ClusterView view, HostView host, HostStep<?> step, PlannedStep planned) {
        var reason = step.drainReason(view, host)
                .filter(any -> host.node() != null && view.facts().api().nodes().size() > 1);
        if (reason.isEmpty()) {
            return List.of(planned);
        }
        return List.of(
                named(DRAIN.planned(view, host, reason.get()), step),
                planned,
                named(UNCORDON.planned(host, "the node was drained"), step));
    }

    /** The same run may drain the node again for an upgrade. */
    private static PlannedStep named(Optional<PlannedStep> planned, HostStep<?> step) {
        var own = planned.orElseThrow();
        return own.toBuilder().id(own.id() + "/" + step.name()).build();
    }
}
