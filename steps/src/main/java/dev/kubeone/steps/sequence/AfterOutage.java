package dev.kubeone.steps.sequence;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.workloads.AwaitSystemWorkloads;
import java.util.Optional;
import java.util.stream.Stream;

/** The check that ends a run after which the system's pods have to recover. */
public final class AfterOutage {
    private static final String API_GATE = new CheckControlPlane().name();
    private static final AwaitSystemWorkloads WORKLOADS = new AwaitSystemWorkloads();

    private AfterOutage() {}

    public static Stream<Step<?>> steps() {
        return Stream.of(WORKLOADS);
    }

    /** Adds nothing unless the outline waits for the API, because other repairs may leave it unavailable. */
    public static void outline(ClusterView view, OutlineBuilder outline) {
        if (outline.steps().anyMatch(step -> step.name().equals(API_GATE))) {
            add(outline, WORKLOADS.needed(view));
        }
    }

    /** For a run that replaces a node or the cluster's data, whether or not the API was available. */
    public static void outline(OutlineBuilder outline, String why) {
        add(outline, WORKLOADS.planned(why));
    }

    private static void add(OutlineBuilder outline, Optional<PlannedStep> gate) {
        outline.stage("Wait for the system workloads")
                .lane("cluster")
                .planned(gate)
                .end()
                .end();
    }
}
