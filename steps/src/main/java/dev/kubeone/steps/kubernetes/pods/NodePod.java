package dev.kubeone.steps.kubernetes.pods;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A pod on a node.
 *
 * @param owner kind and name of the workload that recreates it, such as "Deployment web"; "" if there is none
 * @param ownerKind kind of its controller, or ""
 * @param mirror whether it mirrors a static pod
 * @param emptyDir whether it has data that is lost on eviction
 * @param finished whether it has stopped and, if it is being deleted, the kubelet has finished cleanup
 * @param goneBy the termination deadline, or null if it is not being deleted
 */
public record NodePod(
        String namespace,
        String name,
        String uid,
        Map<String, String> labels,
        String owner,
        String ownerKind,
        boolean mirror,
        boolean emptyDir,
        boolean finished,
        boolean ready,
        @Nullable Instant goneBy) {
    public NodePod {
        labels = Map.copyOf(labels);
    }

    /** "shop/web-5d9c-x2x". */
    public String key() {
        return namespace + "/" + name;
    }

    public Optional<Instant> ending() {
        return Optional.ofNullable(goneBy);
    }
}
