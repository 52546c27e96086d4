package dev.kubeone.client.run;

import io.temporal.api.enums.v1.TimeoutType;
import io.temporal.api.failure.v1.Failure;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DataConverterException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Extracts step retries from the history of a run. A step is retried after a failed attempt or the loss of its worker.
 */
final class Retries {
    private static final String WORKER_ENDED = "ActivityWorkerShutdownException";

    private final DataConverter converter;
    private final Map<Long, String> names = new HashMap<>();
    private final Map<String, Lost> lost = new HashMap<>();
    private final List<Retry> tries = new ArrayList<>();

    /** The number of workers that a step has lost, and the cause of the last loss. */
    private record Lost(int workers, String why) {}

    private Retries(DataConverter converter) {
        this.converter = converter;
    }

    /**
     * Returns the retries in history order. The server records only the last attempt of an activity and the failure of
     * the previous one.
     */
    static List<Retry> in(List<HistoryEvent> events, DataConverter converter) {
        var retries = new Retries(converter);
        events.forEach(retries::read);
        return retries.tries;
    }

    private void read(HistoryEvent event) {
        if (event.hasActivityTaskScheduledEventAttributes()) {
            names.put(event.getEventId(), name(event));
        } else if (event.hasActivityTaskStartedEventAttributes()) {
            started(event);
        } else if (event.hasActivityTaskTimedOutEventAttributes()) {
            var timedOut = event.getActivityTaskTimedOutEventAttributes();
            ended(timedOut.getScheduledEventId(), timedOut.getFailure());
        } else if (event.hasActivityTaskFailedEventAttributes()) {
            var failed = event.getActivityTaskFailedEventAttributes();
            ended(failed.getScheduledEventId(), failed.getFailure());
        } else if (event.hasActivityTaskCompletedEventAttributes()) {
            lost.remove(step(event.getActivityTaskCompletedEventAttributes().getScheduledEventId()));
        }
    }

    private void started(HistoryEvent event) {
        var started = event.getActivityTaskStartedEventAttributes();
        var step = step(started.getScheduledEventId());
        var before = lost.getOrDefault(step, new Lost(0, ""));
        var attempt = before.workers() + started.getAttempt();
        if (attempt > 1) {
            var at = Instant.ofEpochSecond(
                    event.getEventTime().getSeconds(), event.getEventTime().getNanos());
            var why = started.getAttempt() > 1 ? why(started.getLastFailure()) : before.why();
            tries.add(new Retry(at.toEpochMilli(), step, attempt, why));
        }
    }

    /** A run restarts a step whose worker was lost. Any other failure requires an operator's decision. */
    private void ended(long scheduled, Failure failure) {
        var step = step(scheduled);
        if (workerLost(failure)) {
            lost.merge(step, new Lost(1, why(failure)), (old, now) -> new Lost(old.workers() + 1, now.why()));
        } else {
            lost.remove(step);
        }
    }

    private String step(long scheduled) {
        return names.getOrDefault(scheduled, "a step");
    }

    private static boolean workerLost(Failure failure) {
        return failure.getTimeoutFailureInfo().getTimeoutType() == TimeoutType.TIMEOUT_TYPE_HEARTBEAT
                || failure.getApplicationFailureInfo().getType().endsWith(WORKER_ENDED);
    }

    private static String why(Failure failure) {
        return failure.hasTimeoutFailureInfo() ? "its worker's heartbeat timed out" : failure.getMessage();
    }

    /** Returns the name shown in the Web UI, such as "cp-1: kubeadm init". */
    private String name(HistoryEvent event) {
        var type = event.getActivityTaskScheduledEventAttributes()
                .getActivityType()
                .getName();
        if (!event.getUserMetadata().hasSummary()) {
            return type;
        }
        try {
            return converter.fromPayload(event.getUserMetadata().getSummary(), String.class, String.class);
        } catch (DataConverterException unread) {
            // The summary was written by another application or encrypted with a different key.
            return type;
        }
    }
}
