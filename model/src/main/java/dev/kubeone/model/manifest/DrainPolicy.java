package dev.kubeone.model.manifest;

import java.util.List;

/**
 * Controls how nodes are drained. Each duration applies to one escalation level and starts when the previous level
 * ends.
 *
 * @param waitSeconds how long to retry evictions every few seconds without notifying anyone
 * @param notifySeconds how long to wait after notifying owners with an event on each blocking pod and
 *     PodDisruptionBudget
 * @param retrySeconds how long to retry evictions after that, at a longer interval
 * @param then the action if evictions are still blocked
 * @param forcedBy the person responsible for {@code then: force}; recorded in the run
 * @param emptyDir whether pods with emptyDir volumes may be evicted
 * @param unmanaged whether pods without a controller, which are not recreated, may be evicted
 * @param releasedBudgets patterns of the budgets that a controller releases when the node is cordoned
 */
public record DrainPolicy(
        int waitSeconds,
        int notifySeconds,
        int retrySeconds,
        Then then,
        String forcedBy,
        Pods emptyDir,
        Pods unmanaged,
        List<String> releasedBudgets) {
    public static final DrainPolicy DEFAULT =
            new DrainPolicy(120, 180, 600, Then.park, "", Pods.evict, Pods.refuse, List.of());

    public DrainPolicy {
        releasedBudgets = releasedBudgets == null ? List.of() : List.copyOf(releasedBudgets);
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
