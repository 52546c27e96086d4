package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.RunExclusionActivities;
import dev.kubeone.workflows.payloads.LargePayloads;
import io.temporal.api.enums.v1.TimeoutType;
import io.temporal.failure.ActivityFailure;
import io.temporal.failure.ApplicationFailure;
import io.temporal.failure.TimeoutFailure;
import io.temporal.workflow.Functions.Func;

/** Interprets activity failures. */
final class StepFailure {
    private static final String WORKER_SHUT_DOWN = "ActivityWorkerShutdownException";

    private StepFailure() {}

    /** Returns the failure to show to the operator, preferring the one that the activity reported. */
    static Failure read(Exception thrown, String what, String where) {
        return FailureCodec.decode(thrown).orElseGet(() -> guess(thrown, what, where));
    }

    /** Returns whether the worker was lost, which does not indicate a problem with the step. */
    static boolean workerLost(Exception thrown) {
        var cause = thrown instanceof ActivityFailure ? thrown.getCause() : thrown;
        if (cause instanceof TimeoutFailure timeout) {
            return timeout.getTimeoutType() == TimeoutType.TIMEOUT_TYPE_HEARTBEAT;
        }
        return cause instanceof ApplicationFailure application
                && application.getType() != null
                && application.getType().endsWith(WORKER_SHUT_DOWN);
    }

    /** Returns whether the activity did nothing but wait for a request that excludes runs. */
    static boolean deferred(Exception thrown) {
        return thrown.getCause() instanceof ApplicationFailure application
                && RunExclusionActivities.DEFERRED.equals(application.getType());
    }

    private static Failure guess(Exception thrown, String what, String where) {
        var cause = thrown instanceof ActivityFailure && thrown.getCause() != null ? thrown.getCause() : thrown;
        if (workerLost(thrown)) {
            return new Failure(
                    FailureKind.RUNTIME,
                    what,
                    where,
                    "the worker was lost repeatedly during this activity",
                    "check the worker log, then retry");
        }
        if (cause instanceof ApplicationFailure application && LargePayloads.failed(application)) {
            return new Failure(FailureKind.RUNTIME, what, where, application.getOriginalMessage(), "");
        }
        if (cause instanceof TimeoutFailure timeout) {
            return new Failure(
                    FailureKind.COMMAND_TIMED_OUT,
                    what,
                    where,
                    "timed out (" + timeout.getTimeoutType() + ")",
                    "check the load on the host and the run log, then retry");
        }
        return new Failure(
                FailureKind.UNFORESEEN, what, where, message(cause), "check the worker log; this is likely a bug");
    }

    private static String message(Throwable cause) {
        if (cause instanceof ApplicationFailure application) {
            var message = application.getOriginalMessage();
            return message == null || message.isEmpty() ? application.getType() : message;
        }
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }

    /** Fails a workflow that nobody can retry, in the form that its client shows, if an activity fails. */
    static <R> R reported(String what, Func<R> work) {
        try {
            return work.apply();
        } catch (ActivityFailure failed) {
            throw FailureCodec.encode(read(failed, what, ""), failed);
        }
    }
}
