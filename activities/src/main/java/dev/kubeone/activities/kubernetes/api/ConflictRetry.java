package dev.kubeone.activities.kubernetes.api;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Retries changes to objects that controllers, kubelets and users modify concurrently. */
public final class ConflictRetry {
    /**
     * The status codes for an object that changed after it was read: 409 for a version conflict, and 422 for a JSON
     * patch whose path no longer exists. The API server applies the whole patch before it compares versions.
     */
    private static final Set<Integer> CHANGED = Set.of(409, 422);

    /** A starting node is updated several times per second, and the API server may be slow during that time. */
    private static final int TRY_SECONDS = 30;

    /** The delay is randomized to avoid running in lockstep with a controller. */
    private static final int MAX_PAUSE_MILLIS = 50;

    private ConflictRetry() {}

    /**
     * Runs the change and returns its result.
     *
     * @param change reads and writes the object; repeated after a conflict
     * @throws KubernetesClientException from the last attempt, after at most 30 s
     */
    public static <T> T change(Supplier<T> change) {
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TRY_SECONDS);
        while (true) {
            try {
                return change.get();
            } catch (KubernetesClientException e) {
                if (!CHANGED.contains(e.getCode())
                        || System.nanoTime() > deadline
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
            LockSupport.parkNanos(
                    TimeUnit.MILLISECONDS.toNanos(ThreadLocalRandom.current().nextInt(MAX_PAUSE_MILLIS)));
        }
    }
}
