package dev.kubeone.workflows.contract;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import io.temporal.common.converter.DataConverterException;
import io.temporal.failure.ApplicationFailure;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * How a run closes: one that failed, was refused or was cancelled is a failed workflow to Temporal, whose lists, filters,
 * alerts and schedules see it so. What it gives back is its last status in either case.
 */
public final class RunEnd {
    private static final Set<RunState> FAILED = EnumSet.of(RunState.FAILED, RunState.REFUSED, RunState.CANCELLED);
    private static final int STATUS = 1;

    private RunEnd() {}

    /** Whether a run that is over in this state closes as a failed workflow. */
    public static boolean fails(RunState state) {
        return FAILED.contains(state);
    }

    /** What such a run closes with: a {@link Failure} for everybody, and behind it the run's status. */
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

    /** The status of a run that closed with such a failure; empty if the run broke off in another way. */
    public static Optional<RunStatus> status(Throwable thrown) {
        for (var cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof ApplicationFailure failure
                    && failure.getDetails().getSize() > STATUS) {
                return read(failure);
            }
        }
        return Optional.empty();
    }

    private static Optional<RunStatus> read(ApplicationFailure failure) {
        try {
            return Optional.ofNullable(failure.getDetails().get(STATUS, RunStatus.class));
        } catch (DataConverterException another) {
            // Details of another shape: somebody else's failure.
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
