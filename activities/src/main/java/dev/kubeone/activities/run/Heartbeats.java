package dev.kubeone.activities.run;

import dev.kubeone.model.threads.Daemons;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.client.ActivityCanceledException;
import io.temporal.client.ActivityCompletionException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends an activity's heartbeats: within a second when the details change, otherwise every few seconds. A slow
 * heartbeat does not delay those of other activities. An attempt that is cancelled or superseded is interrupted.
 */
public final class Heartbeats implements AutoCloseable {
    /** The maximum delay before an activity detects that it has been cancelled. */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(3);

    private static final ScheduledExecutorService CLOCK =
            Executors.newSingleThreadScheduledExecutor(new Daemons("heartbeat clock"));
    private static final ExecutorService SENDERS = Executors.newCachedThreadPool(new Daemons("heartbeat"));

    private final ActivityExecutionContext execution;
    private final Supplier<?> last;
    private final BooleanSupplier mayStop;
    private final Thread worker;
    private final AtomicBoolean sending = new AtomicBoolean();
    private final ScheduledFuture<?> pulse;
    private @Nullable Object sent;
    private long sentNanos = System.nanoTime();
    private boolean over;
    private volatile boolean cancelled;

    private Heartbeats(ActivityExecutionContext execution, Supplier<?> last, BooleanSupplier mayStop, Thread worker) {
        this.execution = execution;
        this.last = last;
        this.mayStop = mayStop;
        this.worker = worker;
        this.pulse = CLOCK.scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.SECONDS);
    }

    /**
     * Starts heartbeats for the activity on the current thread. Close the result when the work is done.
     *
     * @param last supplies the heartbeat details, which are compared with {@code equals}
     */
    public static Heartbeats of(ActivityExecutionContext execution, Supplier<?> last) {
        return of(execution, last, () -> true);
    }

    /** @param mayStop whether a cancellation may currently interrupt the work; if not, the work continues */
    static Heartbeats of(ActivityExecutionContext execution, Supplier<?> last, BooleanSupplier mayStop) {
        return new Heartbeats(execution, last, mayStop, Thread.currentThread());
    }

    private void tick() {
        if (sending.compareAndSet(false, true)) {
            SENDERS.execute(this::beat);
        }
    }

    private void beat() {
        try {
            var now = last.get();
            if (!now.equals(sent) || System.nanoTime() - sentNanos >= LONGEST_SILENCE.toNanos()) {
                execution.heartbeat(now);
                sent = now;
                sentNanos = System.nanoTime();
            }
        } catch (ActivityCanceledException requested) {
            if (mayStop.getAsBoolean()) {
                cancelled = true;
                interrupt();
            }
        } catch (ActivityCompletionException unwanted) {
            interrupt();
        } finally {
            sending.set(false);
        }
    }

    // The thread may be reused as soon as the activity finishes.
    private synchronized void interrupt() {
        if (!over) {
            close();
            worker.interrupt();
        }
    }

    @Override
    public synchronized void close() {
        over = true;
        pulse.cancel(false);
        // An interrupted thread cannot report its result, and the run would wait for the heartbeat timeout.
        if (cancelled && Thread.currentThread().equals(worker)) {
            var unused = Thread.interrupted();
        }
    }
}
