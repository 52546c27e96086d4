package dev.kubeone.activities.kubernetes;

import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Counts sequential round trips to an API server without measuring time. It holds all requests until no thread can continue,
 * and then lets them pass together as one round trip.
 */
final class RoundTrips implements Interceptor {

    /** The name of the threads that read in parallel. */
    private static final String THREADS = "side-by-side";

    /** A thread that has just been woken still appears to wait. */
    private static final int SAMPLES = 10;

    private final Queue<CompletableFuture<Void>> held = new ConcurrentLinkedQueue<>();

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        var turn = new CompletableFuture<Void>();
        held.add(turn);
        turn.join();
    }

    /** Runs the work, and returns the number of requests in each of its round trips. */
    List<Integer> of(Runnable work) throws InterruptedException, ExecutionException {
        var task = new FutureTask<Void>(work, null);
        new Thread(task, THREADS).start();
        var trips = new ArrayList<Integer>();
        for (var stalled = 0; !task.isDone(); ) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            stalled = held.isEmpty() || anyCanContinue() ? 0 : stalled + 1;
            if (stalled == SAMPLES) {
                var turns = Stream.generate(held::remove).limit(held.size()).toList();
                turns.forEach(turn -> turn.complete(null));
                trips.add(turns.size());
                stalled = 0;
            }
        }
        task.get();
        return trips;
    }

    private static boolean anyCanContinue() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().equals(THREADS))
                .map(thread -> Stream.of(thread.getValue())
                        .map(StackTraceElement::getMethodName)
                        .toList())
                // It waits for its turn, for another thread or for work, and not for a response.
                .anyMatch(calls -> !calls.contains("park")
                        || Collections.disjoint(calls, List.of("before", "awaitDone", "getTask")));
    }
}
