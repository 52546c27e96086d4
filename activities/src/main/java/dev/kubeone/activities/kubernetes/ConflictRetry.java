package dev.kubeone.activities.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Changes to objects that controllers, kubelets and people write to at the same time. */
final class ConflictRetry {
    /**
     * The object is no longer the one that was read: 409 says so of its version, 422 of a JSON patch whose path is gone.
     * The API server applies the whole patch before it compares versions.
     */
    private static final Set<Integer> CHANGED = Set.of(409, 422);

    /** A node that starts is written to several times a second, and the API server may be slow meanwhile. */
    private static final int TRY_SECONDS = 30;

    /** Of random length, so that nobody keeps step with a controller. */
    private static final int MAX_PAUSE_MILLIS = 50;

    private ConflictRetry() {}

    /**
     * What the change gives.
     *
     * @param change reads the object and writes it; again where somebody else wrote in between
     * @throws KubernetesClientException of the last try, after 30 s at the latest
     */
    static <T> T change(Supplier<T> change) {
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
