package dev.kubeone.client.watch;

import dev.kubeone.client.run.RunSnapshot;
import dev.kubeone.client.run.RunSource;
import dev.kubeone.model.run.RunStatus;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Follows a run by polling, and backs off while the status is unchanged. If the worker or the server is unavailable, it
 * reports that and keeps polling.
 */
public final class Watch {
    private static final Duration QUICK = Duration.ofMillis(250);
    private static final Duration SLOW = Duration.ofSeconds(1);

    private final RunSource source;
    private final WatchView view;
    private final Clock clock;
    private Duration rest = QUICK;
    private @Nullable RunStatus last;
    private long silentSinceMs;

    public Watch(RunSource source, WatchView view, Clock clock) {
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
        var snapshot = source.snapshot();
        while (!finished(snapshot, enough) && !Thread.currentThread().isInterrupted()) {
            show(snapshot);
            source.rest(rest);
            snapshot = source.snapshot();
        }
        return snapshot;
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
            rest = status.equals(last) ? slower(rest) : QUICK;
            last = status;
            view.show(status, now);
        } else if (!snapshot.endedWithoutStatus()) {
            silentSinceMs = silentSinceMs == 0 ? now : silentSinceMs;
            rest = slower(rest);
            view.silent(snapshot.description().isPresent() ? "a worker" : "the Temporal server", silentSinceMs, now);
        }
    }

    private static Duration slower(Duration rest) {
        var longer = rest.multipliedBy(3).dividedBy(2);
        return longer.compareTo(SLOW) > 0 ? SLOW : longer;
    }
}
