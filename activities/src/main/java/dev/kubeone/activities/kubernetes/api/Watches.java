package dev.kubeone.activities.kubernetes.api;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Waits for a change without polling. A watch only ends the wait early; the caller then reads the current state. */
public final class Watches {

    private Watches() {}

    /** Returns when the object meets the condition or does not exist, or at the limit. */
    public static <T> void until(Resource<T> object, Predicate<T> condition, Duration limit) {
        var met = object.informOnCondition(found -> found.stream().allMatch(condition));
        try {
            met.completeOnTimeout(List.of(), limit.toMillis(), TimeUnit.MILLISECONDS)
                    .get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KubernetesClientException known
                    ? known
                    : new KubernetesClientException("the watch failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KubernetesClientException("the watch was interrupted", e);
        } finally {
            met.cancel(true);
        }
    }
}
