package dev.kubeone.steps.sequence;

import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.workloads.AwaitSystemWorkloads;
import java.util.stream.Stream;

/** The check that follows the repair of an unavailable API. */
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
            outline.stage("Wait for the system workloads")
                    .lane("cluster")
                    .planned(WORKLOADS.needed(view))
                    .end()
                    .end();
        }
    }
}
