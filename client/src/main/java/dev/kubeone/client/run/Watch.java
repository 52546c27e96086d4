package dev.kubeone.client.run;

import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Follows a run by polling, and backs off while the status is unchanged. If the worker or the server is unavailable, it
 * reports that and keeps polling.
 */
public final class Watch {
    private static final Duration QUICK = Duration.ofMillis(250);
    private static final Duration SLOW = Duration.ofSeconds(1);

    /** Temporal Cloud charges for each query, and a run can wait for days. */
    private static final Duration IDLE = Duration.ofSeconds(30);
    /** An idle run is polled after this fraction of the time for which it has not changed. */
    private static final int IDLE_DIVISOR = 10;

    private final RunSource source;
    private final WatchView view;
    private final Clock clock;
    private final Runnable noWorker;
    private Duration rest = QUICK;
    private Duration unchanged = Duration.ZERO;
    private @Nullable RunStatus last;
    private long silentSinceMs;

    /** @param noWorker called whenever the server or the workers have not responded to a poll */
    public Watch(RunSource source, WatchView view, Clock clock, Runnable noWorker) {
        this.noWorker = noWorker;
        this.source = source;
        this.view = view;
        this.clock = clock;
    }

    /**
     * Polls until the run finishes, the condition is met or the thread is interrupted.
     *
     * @return the last snapshot; it has no status only if the run closed without one or nothing responded before the
     *     interrupt
     */
    public RunSnapshot until(Predicate<RunStatus> enough) {
        var snapshot = next(enough);
        show(snapshot);
        return snapshot;
    }

    /**
     * Like {@link #until}, but does not display the last status of an unfinished run, so that the caller can print
     * first.
     */
    public RunSnapshot before(Predicate<RunStatus> enough) {
        var snapshot = next(enough);
        if (snapshot.status().filter(status -> !status.state().over()).isEmpty()) {
            show(snapshot);
        }
        return snapshot;
    }

    private RunSnapshot next(Predicate<RunStatus> enough) {
        // The caller may just have sent a decision.
        unchanged = Duration.ZERO;
        var snapshot = source.snapshot();
        while (!finished(snapshot, enough) && !Thread.currentThread().isInterrupted()) {
            show(snapshot);
            source.rest(rest);
            unchanged = unchanged.plus(rest);
            snapshot.status().filter(Watch::idle).ifPresent(this::skipPolls);
            snapshot = source.snapshot();
        }
        return snapshot;
    }

    /** Whether the run only waits for an operator or for a time, such as a maintenance window. */
    private static boolean idle(RunStatus status) {
        return (status.state().waitsForPerson() || status.waitingUntilMs() > 0)
                && status.steps().stream().noneMatch(step -> step.state() == StepState.RUNNING);
    }

    /** Returns how long to wait before the next query of something that has not changed for this time. */
    public static Duration idlePause(Duration unchanged) {
        return Collections.min(List.of(IDLE, Collections.max(List.of(SLOW, unchanged.dividedBy(IDLE_DIVISOR)))));
    }

    /** Keeps the displayed times current without querying the run. */
    private void skipPolls(RunStatus status) {
        var polls = idlePause(unchanged).dividedBy(SLOW);
        for (var skipped = 1; skipped < polls && !due(status); skipped++) {
            view.show(status, clock.millis());
            source.rest(SLOW);
            unchanged = unchanged.plus(SLOW);
        }
    }

    private boolean due(RunStatus status) {
        return source.closed()
                || Thread.currentThread().isInterrupted()
                || (status.waitingUntilMs() > 0 && clock.millis() >= status.waitingUntilMs());
    }

    private static boolean finished(RunSnapshot snapshot, Predicate<RunStatus> enough) {
        return snapshot.endedWithoutStatus()
                || snapshot.status()
                        .filter(status -> status.state().over() || enough.test(status))
                        .isPresent();
    }

    private void show(RunSnapshot snapshot) {
        var now = clock.millis();
        if (snapshot.status().isPresent()) {
            silentSinceMs = 0;
            var status = snapshot.status().get();
            var same = status.equals(last);
            // Each query costs the server and the worker, and in a busy run, some step changes between any two.
            rest = same || (last != null && last.state() == status.state() && status.state() == RunState.RUNNING)
                    ? slower(rest)
                    : QUICK;
            unchanged = same ? unchanged : Duration.ZERO;
            last = status;
            view.show(status, now);
        } else if (!snapshot.endedWithoutStatus()) {
            silentSinceMs = silentSinceMs == 0 ? now : silentSinceMs;
            rest = slower(rest);
            view.silent(snapshot.description().isPresent() ? "a worker" : "the Temporal server", silentSinceMs, now);
            noWorker.run();
        }
    }

    private static Duration slower(Duration rest) {
        var longer = rest.multipliedBy(3).dividedBy(2);
        return longer.compareTo(SLOW) > 0 ? SLOW : longer;
    }
}
