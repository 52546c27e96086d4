package dev.kubeone.activities.kubernetes;

import dev.kubeone.steps.step.Parallel;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** Asks an API server several questions at a time. */
final class ParallelQueries {
    /** A small part of what an API server serves at a time. */
    private static final int MOST = 8;

    private ParallelQueries() {}

    /** @see Parallel#map */
    static <T, R> List<R> map(Collection<T> questions, Function<T, R> ask) {
        try {
            return Parallel.map(MOST, questions, ask);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KubernetesClientException("interrupted while querying the API server", e);
        }
    }
}
