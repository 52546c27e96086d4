package dev.kubeone.steps.kubernetes.pods;

import java.util.List;
import java.util.Optional;

/** How pods leave a node. */
public interface Drains {

    List<NodePod> podsOn(String node);

    /** All PodDisruptionBudgets. */
    List<Budget> budgets();

    /** Why a pod of this budget is not healthy, in Kubernetes' own words: mostly that no node takes it. */
    Optional<String> whyUnhealthy(Budget budget);

    /** Asks a pod to leave, within its budgets. */
    Eviction evict(NodePod pod);

    /**
     * Deletes a pod past its budgets.
     *
     * @param atOnce without waiting for it to end
     */
    void delete(NodePod pod, boolean atOnce);

    /** Tells those who look after these pods, by one event on each, that they keep a node from being emptied. */
    void warnOwners(String node, List<NodePod> pods, String why);
}
