package dev.kubeone.steps.sequence;

import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.workloads.AwaitSystemWorkloads;
import java.util.Optional;
import java.util.function.Function;

/** The check that ends a run after which the system's pods have to recover. */
public final class AfterOutage {
    private static final String API_GATE = new CheckControlPlane().name();
    private static final AwaitSystemWorkloads WORKLOADS = new AwaitSystemWorkloads();

    private AfterOutage() {}

    /** Adds nothing unless the run waits for the API, because other repairs may leave it unavailable. */
    public static Phase awaitWorkloads() {
        return awaitWorkloads(observed -> Optional.empty());
    }

    /** @param outage why a run that observed this view waits in any case, as after replacing a node or the cluster's data */
    public static Phase awaitWorkloads(Function<ClusterView, Optional<String>> outage) {
        return Phase.of((view, outline) -> {
            var lane = outline.stage("Wait for the system workloads").lane("cluster");
            var why = outage.apply(outline.observed());
            if (why.isPresent()) {
                lane.add(WORKLOADS.planned(why.get()));
            } else if (outline.containsAny(step -> step.name().equals(API_GATE))) {
                lane.add(WORKLOADS.needed(view));
            }
        });
    }
}
