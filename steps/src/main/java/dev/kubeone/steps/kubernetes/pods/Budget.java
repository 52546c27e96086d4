package dev.kubeone.steps.kubernetes.pods;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A PodDisruptionBudget.
 *
 * @param rule the constraint, such as "minAvailable 2"
 * @param selector requirements that a pod's labels must all meet; null selects no pods
 * @param allowed the number of disruptions currently allowed
 * @param healthy the number of healthy pods
 * @param wanted the required number of healthy pods
 * @param expected the number of selected pods
 * @param exhaustedSince when it stopped allowing disruptions, or null if it allows some or the time is unknown
 * @param owned whether it has an owner, which is usually an operator's resource
 */
public record Budget(
        String namespace,
        String name,
        String rule,
        @Nullable List<Requirement> selector,
        int allowed,
        int healthy,
        int wanted,
        int expected,
        @Nullable Instant exhaustedSince,
        boolean owned) {
    public Budget {
        selector = selector == null ? null : List.copyOf(selector);
    }

    public String key() {
        return namespace + "/" + name;
    }

    /** Whether the budget selects this pod. */
    public boolean covers(NodePod pod) {
        return selector != null
                && namespace.equals(pod.namespace())
                && selector.stream().allMatch(requirement -> requirement.met(pod.labels()));
    }

    /**
     * Whether an operator may lift the budget when it sees a cordon, as those of Longhorn, Rook and CloudNativePG do. The
     * controllers of Kubernetes never do, but a drain does not evict the pods of a DaemonSet.
     */
    public boolean mayBeReleased(List<NodePod> pods) {
        var covered = pods.stream().filter(this::covers).toList();
        return owned
                || (!covered.isEmpty()
                        && covered.stream()
                                .noneMatch(pod ->
                                        pod.ownerKind().matches("ReplicaSet|StatefulSet|ReplicationController|Job")));
    }

    /** A label selector requirement with a Kubernetes operator. */
    public record Requirement(String key, String operator, Set<String> values) {
        public Requirement {
            values = Set.copyOf(values);
        }

        boolean met(Map<String, String> labels) {
            return switch (operator) {
                case "In" -> labels.containsKey(key) && values.contains(labels.get(key));
                case "NotIn" -> !labels.containsKey(key) || !values.contains(labels.get(key));
                case "Exists" -> labels.containsKey(key);
                case "DoesNotExist" -> !labels.containsKey(key);
                default -> false;
            };
        }
    }
}
