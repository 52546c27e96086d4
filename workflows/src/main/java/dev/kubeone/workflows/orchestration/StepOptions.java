package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.workflows.contract.FleetActivities;
import io.temporal.activity.ActivityCancellationType;
import io.temporal.activity.ActivityOptions;
import io.temporal.common.RetryOptions;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;

/** Defines the timeouts and retry policies of all activities. */
final class StepOptions {
    /** Added to the step's timeout, so that the host reports the timeout before the server does. */
    private static final Duration MARGIN = Duration.ofSeconds(60);

    /**
     * A worker that sends no heartbeat for this long is considered dead. The value tolerates an overloaded worker,
     * server or machine. A worker that restarts on the same machine releases its activities immediately; see {@code
     * LostActivities}.
     */
    private static final Duration HEARTBEAT = Duration.ofSeconds(60);

    /**
     * The server's name for a heartbeat timeout in the list of non-retryable errors. The workflow restarts the activity
     * with a new set of attempts instead, because a lost worker is not a failure of the activity; see {@link
     * WorkerLoss}.
     */
    private static final String HEARTBEAT_TIMEOUT = "TemporalTimeout:Heartbeat";

    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

    private static final Duration LOOK = Duration.ofMinutes(5);

    private static final Duration NOTICE = Duration.ofSeconds(60);
    private static final Duration NOTICE_ACCEPTED_WITHIN = Duration.ofMinutes(10);

    private static final int LOOK_ATTEMPTS = 5;
    private static final Duration REHEARSAL = Duration.ofMinutes(5);
    private static final int REHEARSAL_ATTEMPTS = 2;

    /** Servers keep at least 200 bytes of a summary. */
    private static final int SUMMARY_LENGTH = 120;

    private StepOptions() {}

    static ActivityOptions step(StepPolicy policy, String summary) {
        return ActivityOptions.newBuilder()
                .setStartToCloseTimeout(attempt(policy))
                .setHeartbeatTimeout(HEARTBEAT)
                .setCancellationType(ActivityCancellationType.WAIT_CANCELLATION_COMPLETED)
                .setRetryOptions(retry(Math.max(1, policy.attempts())))
                .setSummary(cut(summary))
                .build();
    }

    static ActivityOptions observation(String summary) {
        return ActivityOptions.newBuilder()
                .setStartToCloseTimeout(LOOK)
                .setHeartbeatTimeout(HEARTBEAT)
                .setCancellationType(ActivityCancellationType.WAIT_CANCELLATION_COMPLETED)
                .setRetryOptions(retry(LOOK_ATTEMPTS))
                .setSummary(cut(summary))
                .build();
    }

    /** For {@link FleetActivities}, which are repeated for as long as it takes, at an interval that grows slowly. */
    static ActivityOptions polling(String summary, String taskQueue, Duration first, Duration longest) {
        return ActivityOptions.newBuilder(observation(summary))
                .setTaskQueue(taskQueue)
                .setCancellationType(ActivityCancellationType.TRY_CANCEL)
                .setRetryOptions(RetryOptions.newBuilder(retry(0))
                        .setInitialInterval(first)
                        .setBackoffCoefficient(1.05)
                        .setMaximumInterval(longest)
                        .build())
                .build();
    }

    /** A user is waiting for the result, and each SSH handshake has its own timeout. */
    static ActivityOptions hostKeys(String summary) {
        return ActivityOptions.newBuilder()
                .setStartToCloseTimeout(LOOK)
                .setRetryOptions(retry(1))
                .setSummary(summary)
                .build();
    }

    /** A rehearsal takes seconds. One that reaches this timeout is stuck in a loop. */
    static ActivityOptions rehearsal(String summary) {
        return ActivityOptions.newBuilder(observation(summary))
                .setStartToCloseTimeout(REHEARSAL)
                .setRetryOptions(retry(REHEARSAL_ATTEMPTS))
                .build();
    }

    /** Retries long enough for the receiver to restart. A much later notification would be misleading. */
    static ActivityOptions notice(String summary) {
        return ActivityOptions.newBuilder(observation(summary))
                .setStartToCloseTimeout(NOTICE)
                .setScheduleToCloseTimeout(NOTICE_ACCEPTED_WITHIN)
                .setRetryOptions(retry(0))
                .build();
    }

    /** Returns the maximum time until a step completes or is parked, provided that the worker stays alive. */
    static Duration longest(StepPolicy policy) {
        var pauses = LONGEST_PAUSE.multipliedBy(Math.max(0, policy.attempts() - 1));
        return attempt(policy).multipliedBy(Math.max(1, policy.attempts())).plus(pauses);
    }

    private static Duration attempt(StepPolicy policy) {
        return Duration.ofSeconds(policy.timeoutSeconds()).plus(MARGIN);
    }

    private static RetryOptions retry(int attempts) {
        return RetryOptions.newBuilder()
                .setInitialInterval(FIRST_PAUSE)
                .setBackoffCoefficient(2)
                .setMaximumInterval(LONGEST_PAUSE)
                .setMaximumAttempts(attempts)
                .setDoNotRetry(Stream.concat(
                                Stream.of(HEARTBEAT_TIMEOUT),
                                Arrays.stream(FailureKind.values())
                                        .filter(kind -> !kind.retryable())
                                        .map(FailureKind::name))
                        .toArray(String[]::new))
                .build();
    }

    private static String cut(String summary) {
        return summary.length() <= SUMMARY_LENGTH ? summary : summary.substring(0, SUMMARY_LENGTH - 1) + "…";
    }
}
