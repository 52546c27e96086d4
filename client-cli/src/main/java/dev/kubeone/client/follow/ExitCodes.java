package dev.kubeone.client.follow;

import dev.kubeone.client.run.RunSnapshot;
import dev.kubeone.client.run.ServerState;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.run.RunStatus;

/** Maps run states to exit codes. The exit codes of failures are defined in {@link FailureKind}. */
public final class ExitCodes {
    /** Two manifests differ. */
    public static final int DIFFERENT = 25;

    private ExitCodes() {}

    /** Returns the exit code for a client that stops watching a run in this state. */
    public static int of(RunStatus status) {
        return switch (status.state()) {
            case DONE, NOTHING_TO_DO -> 0;
            case DONE_IN_PART -> FailureKind.DONE_IN_PART.exitCode();
            case REFUSED -> failure(status, FailureKind.REFUSED_BY_GUARD);
            case CANCELLED -> FailureKind.CANCELLED.exitCode();
            case DRIFT_FOUND -> FailureKind.DRIFT.exitCode();
            case FAILED -> failure(status, FailureKind.RUNTIME);
            case AWAITING_APPROVAL, PAUSED, NEEDS_ATTENTION -> FailureKind.WAITING_FOR_DECISION.exitCode();
            case OBSERVING, PLANNING, RUNNING, CANCELLING -> 0;
        };
    }

    /** Returns the exit code for the last snapshot of a run, which may have closed without a status. */
    public static int of(RunSnapshot snapshot) {
        return snapshot.status().map(ExitCodes::of).orElseGet(() -> withoutStatus(snapshot));
    }

    private static int withoutStatus(RunSnapshot snapshot) {
        var state = snapshot.description().map(server -> server.state()).orElse(ServerState.OPEN);
        return switch (state) {
            case TERMINATED, CANCELED -> FailureKind.CANCELLED.exitCode();
            case OPEN -> FailureKind.HOST_UNREACHABLE.exitCode();
            default -> FailureKind.RUNTIME.exitCode();
        };
    }

    private static int failure(RunStatus status, FailureKind otherwise) {
        return status.failure() == null
                ? otherwise.exitCode()
                : status.failure().kind().exitCode();
    }

    /** Returns 0 if everything is healthy, 10 if anything is unhealthy, and otherwise 14. */
    public static int of(Health health) {
        return switch (health) {
            case HEALTHY -> 0;
            case UNHEALTHY -> FailureKind.RUNTIME.exitCode();
            case UNKNOWN -> FailureKind.HOST_UNREACHABLE.exitCode();
        };
    }
}
