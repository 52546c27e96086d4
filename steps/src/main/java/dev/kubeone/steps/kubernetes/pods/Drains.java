package dev.kubeone.steps.kubernetes.pods;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The API operations used to drain a node. */
public interface Drains {

    List<NodePod> podsOn(String node);

    /** The pods of these nodes, by node. */
    default Map<String, List<NodePod>> podsOn(List<String> nodes) {
        return nodes.stream().collect(Collectors.toMap(node -> node, this::podsOn));
    }

    /** Watches a terminating pod until it has finished or is gone, at most for the limit. */
    void watch(NodePod pod, Duration limit);

    /** All PodDisruptionBudgets. */
    List<Budget> budgets();

    /** Returns the reason that Kubernetes reports for an unhealthy pod of this budget, usually a scheduling failure. */
    Optional<String> whyUnhealthy(Budget budget);

    /** Requests an eviction, which respects the pod's budgets. */
    Eviction evict(NodePod pod);

    /**
     * Deletes a pod regardless of its budgets.
     *
     * @param atOnce whether to skip the grace period
     */
    void delete(NodePod pod, boolean atOnce);

    /** Records a warning event on each pod, stating that it blocks the drain. */
    void warnOwners(String node, List<NodePod> pods, String why);

    /** Returns the bound volumes that only one node can use, by the name or hostname label of that node. */
    Map<String, List<String>> localVolumes();
}
