package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.StepPolicy;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/** Allows new volumes and load balancers again if a reset is canceled after it has blocked them. */
final class CancelledCleanup {
    private static final String BLOCKS = "RemoveProviderResources";
    private static final String ALLOWS = "AllowProviderResources";

    private CancelledCleanup() {}

    /** A failure does not prevent the cancellation: the API may already be gone, and the block expires by itself. */
    static void unblock(RunRecord run, Function<PlannedStep, Promise<StepResult>> start) {
        run.steps().all().stream()
                .filter(step -> step.step().name().equals(BLOCKS) && step.started())
                .findFirst()
                .map(step -> start.apply(allowing(step.step())).getFailure())
                .ifPresent(failure -> Workflow.getLogger(CancelledCleanup.class)
                        .warn(
                                "Could not allow new volumes and load balancers; the block expires within an hour",
                                failure));
    }

    private static PlannedStep allowing(PlannedStep blocking) {
        return blocking.toBuilder()
                .id(PlannedStep.CLUSTER + "/" + ALLOWS)
                .name(ALLOWS)
                .title("allow new volumes and load balancers")
                .inputs(new TreeMap<>())
                .differences(List.of())
                .reason("the reset was canceled")
                .policy(new StepPolicy(60, 4, true, false))
                .build();
    }
}
