package dev.kubeone.workflows.contract;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import io.temporal.common.converter.DataConverterException;
import io.temporal.failure.ApplicationFailure;
import java.util.Optional;

/**
 * Defines how a run closes. A run that failed, was refused or was cancelled closes as a failed workflow, so that
 * Temporal's lists, filters, alerts and schedules treat it as one. The final status is returned in either case.
 */
public final class RunEnd {

    private static final int STATUS = 1;

    private RunEnd() {}

    /** Returns the workflow failure, whose details are a {@link Failure} followed by the run's status. */
    public static ApplicationFailure failure(RunStatus status) {
        var failure = status.failure() == null ? cancelled(status) : status.failure();
        return ApplicationFailure.newBuilder()
                .setMessage(failure.sentence())
                .setType(
                        status.state() == RunState.FAILED
                                ? failure.kind().name()
                                : status.state().name())
                .setDetails(failure, status)
                .setNonRetryable(true)
                .build();
    }

    /** Returns the failure with which a cancelled rollout closes. Its details have the same form. */
    public static ApplicationFailure cancelled(RolloutStatus status) {
        var failure = new Failure(
                FailureKind.CANCELLED,
                "roll out " + status.fleet(),
                "",
                "the rollout was cancelled",
                "to roll out the remaining clusters, run: " + status.commands().get(0));
        return ApplicationFailure.newNonRetryableFailure(
                failure.sentence(), failure.kind().name(), failure, status);
    }

    /** Extracts the status from such a failure. Empty if the run terminated in another way. */
    public static Optional<RunStatus> status(Throwable thrown) {
        return status(thrown, RunStatus.class);
    }

    /** Like {@link #status(Throwable)}, for the status of a run or of a rollout. */
    public static <S> Optional<S> status(Throwable thrown, Class<S> type) {
        for (var cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof ApplicationFailure failure
                    && failure.getDetails().getSize() > STATUS) {
                return read(failure, type);
            }
        }
        return Optional.empty();
    }

    private static <S> Optional<S> read(ApplicationFailure failure, Class<S> type) {
        try {
            return Optional.ofNullable(failure.getDetails().get(STATUS, type));
        } catch (DataConverterException another) {
            // The details have a different format, so this is not a KubeOne failure.
            return Optional.empty();
        }
    }

    private static Failure cancelled(RunStatus status) {
        return new Failure(
                FailureKind.CANCELLED,
                status.kind().verb() + " " + status.cluster(),
                "",
                "the run was cancelled",
                "run the same command again to complete the remaining steps");
    }
}
