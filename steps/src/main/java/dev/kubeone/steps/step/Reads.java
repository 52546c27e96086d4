package dev.kubeone.steps.step;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.threads.Daemons;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Overlaps independent reads of a cluster, so that together they cost one round trip. Closing cancels those that are still
 * running.
 */
public final class Reads implements AutoCloseable {

    /** For the whole worker, because an API server accepts only 100 concurrent requests on a connection. */
    private static final int MOST = 32;

    /** If all threads are busy, the caller reads by itself, so nested reads cannot deadlock. */
    private static final ExecutorService THREADS = new ThreadPoolExecutor(
            0,
            MOST,
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            new Daemons("side-by-side"),
            new ThreadPoolExecutor.CallerRunsPolicy());

    private final List<Future<?>> started = new ArrayList<>();

    /** Returns a supplier that waits for the read, and then returns its result or throws its exception. */
    public <T> Supplier<T> start(Supplier<T> read) {
        Future<T> result = THREADS.submit(read::get);
        started.add(result);
        if (result.isDone()) {
            // If the caller reads by itself, it must not wait for one timeout after the other.
            var value = await(result);
            return () -> value;
        }
        return () -> await(result);
    }

    private static <T> T await(Future<T> result) {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw Parallel.cause(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw FailureKind.KUBERNETES_API.error("observe the cluster", "", "it was interrupted", "retry", e);
        }
    }

    @Override
    public void close() {
        started.forEach(result -> result.cancel(true));
    }
}
