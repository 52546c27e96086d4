package dev.kubeone.workflows.orchestration;

import dev.kubeone.workflows.contract.AccessActivities;
import io.temporal.workflow.Functions.Func1;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;

/** Runs one of the {@link AccessActivities}, and restarts it if its worker is lost. */
final class AccessCall {
    private AccessCall() {}

    /**
     * Returns the activity's result.
     *
     * @param what the action, as a verb phrase
     */
    static <R> R result(String what, Func1<AccessActivities, Promise<R>> call) {
        return result(AccessActivities.class, what, call);
    }

    /** The same for other activities that only read. */
    static <A, R> R result(Class<A> type, String what, Func1<A, Promise<R>> call) {
        var activities = Workflow.newActivityStub(type, StepOptions.observation("cluster: " + what));
        return StepFailure.reported(
                what, () -> WorkerLoss.survived(() -> call.apply(activities)).get());
    }
}
