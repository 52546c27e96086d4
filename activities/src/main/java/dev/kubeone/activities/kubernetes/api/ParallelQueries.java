package dev.kubeone.activities.kubernetes.api;

import dev.kubeone.steps.step.Parallel;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** Sends requests to an API server in parallel. */
public final class ParallelQueries {
    /** A small fraction of an API server's concurrency limit. */
    private static final int MOST = 8;

    private ParallelQueries() {}

    /** @see Parallel#map */
    public static <T, R> List<R> map(Collection<T> questions, Function<T, R> ask) {
        try {
            return Parallel.map(MOST, questions, ask);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KubernetesClientException("interrupted while querying the API server", e);
        }
    }
}
