package dev.kubeone.activities.kubernetes.api;

import dev.kubeone.model.threads.Daemons;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits the duration of a Kubernetes client call. The client's timeout only covers the response headers; it waits
 * indefinitely for the body, even on a dead connection.
 */
public final class TimeLimit {
    private static final ScheduledExecutorService CLOCK =
            Executors.newSingleThreadScheduledExecutor(new Daemons("api-limits"));

    private final Duration longest;
    private final Thread caller = Thread.currentThread();
    private boolean over;
    private boolean late;

    private TimeLimit(Duration longest) {
        this.longest = longest;
    }

    /**
     * Runs the call and returns its result.
     *
     * @throws KubernetesClientException without a status if the call times out
     */
    public static <T> T within(Duration longest, Supplier<T> call) {
        return new TimeLimit(longest).run(call);
    }

    private <T> T run(Supplier<T> call) {
        var alarm = CLOCK.schedule(this::ring, longest.toMillis(), TimeUnit.MILLISECONDS);
        try {
            return call.get();
        } catch (RuntimeException e) {
            if (wasLate()) {
                var failure = new KubernetesClientException(
                        "the API server did not respond within " + longest.toSeconds() + " s");
                failure.addSuppressed(e);
                throw failure;
            }
            throw e;
        } finally {
            alarm.cancel(false);
            end();
        }
    }

    private synchronized void ring() {
        if (!over) {
            late = true;
            caller.interrupt();
        }
    }

    private synchronized boolean wasLate() {
        return late;
    }

    /**
     * Clears the interrupt that the timeout caused. Other callers that stop this thread repeat their interrupt every
     * second.
     */
    private synchronized void end() {
        over = true;
        if (late) {
            var unused = Thread.interrupted();
        }
    }
}
