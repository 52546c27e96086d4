package dev.kubeone.workflows.orchestration;

import io.temporal.workflow.Functions.Func;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;

/**
 * Restarts an activity with a new set of attempts when its worker is lost, because that is not a failure of the
 * activity. An activity that repeatedly loses its worker may be the cause, and eventually fails. One that another request
 * has deferred is restarted without a limit.
 */
final class WorkerLoss {
    /** The maximum number of consecutive worker losses per activity. */
    static final int MOST = 20;

    private WorkerLoss() {}

    /** Returns the activity's result or failure, restarting it after each worker loss. */
    static <R> Promise<R> survived(Func<Promise<R>> activity) {
        return survived(activity, MOST);
    }

    /** Restarts the activity only if it was deferred. */
    static <R> Promise<R> admitted(Func<Promise<R>> activity) {
        return survived(activity, 0);
    }

    private static <R> Promise<R> survived(Func<Promise<R>> activity, int left) {
        Promise<Promise<R>> outcome = activity.apply().handle((result, failure) -> {
            if (failure == null) {
                return Workflow.newPromise(result);
            }
            if (StepFailure.deferred(failure)) {
                return survived(activity, left);
            }
            return left > 0 && StepFailure.workerLost(failure)
                    ? survived(activity, left - 1)
                    : Workflow.newFailedPromise(failure);
        });
        return outcome.thenCompose(again -> again);
    }
}
