package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.NumberCheck.SECONDS;
import static dev.kubeone.model.fields.TextCheck.BUDGET;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.fields.Field;
import java.util.List;

/**
 * Controls how nodes are drained. Each duration applies to one escalation level and starts when the previous level
 * ends.
 *
 * @param waitSeconds How long to retry, every few seconds, evictions that a PodDisruptionBudget blocks.
 * @param notifySeconds How long to wait after {@code waitSeconds} for pod owners, who are notified by an event on each pod.
 * @param retrySeconds How long to retry evictions after {@code notifySeconds}, at a longer interval.
 * @param then Action if evictions are still blocked: wait for an operator, skip the node, or delete the pods regardless of their
 *     PodDisruptionBudgets.
 * @param forcedBy Person responsible for {@code then: force}. Recorded in the run.
 * @param emptyDir Whether to evict pods with emptyDir volumes, whose data is lost on eviction.
 * @param unmanaged Whether to evict pods that are not managed by a controller.
 * @param releasedBudgets PodDisruptionBudgets that allow no eviction until their controller sees the cordon. They do not block a
 *     plan.
 */
@Block("drain policy")
public record DrainPolicy(
        @Field(in = SECONDS, or = "120") int waitSeconds,
        @Field(in = SECONDS, or = "180") int notifySeconds,
        @Field(in = SECONDS, or = "600") int retrySeconds,
        @Field(or = "park") Then then,
        @Field(like = "alice") String forcedBy,
        @Field(or = "evict") Pods emptyDir,
        @Field(or = "refuse") Pods unmanaged,
        @Field(is = BUDGET, like = "[databases/postgres-*]") List<String> releasedBudgets) {
    public static final DrainPolicy DEFAULT = Defaults.of(DrainPolicy.class);

    public DrainPolicy {
        releasedBudgets = List.copyOf(releasedBudgets);
    }

    /** The final escalation level. */
    public enum Then {
        /** Wait for an operator's decision. */
        park,
        /** Leave the node unchanged and continue with the others. */
        skip,
        /** Delete the pods regardless of their PodDisruptionBudgets. */
        force
    }

    /** Whether a category of pods may be evicted. */
    public enum Pods {
        evict,
        refuse
    }
}
