package dev.kubeone.steps.kubernetes.machines;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A machine of a MachineDeployment.
 *
 * @param kubelet the desired version, without a leading v
 * @param deletedAt the deletion timestamp, or null
 * @param error the controller's error, such as "InsufficientResources: quota exceeded", or ""
 * @param making the controller's provisioning status, or ""
 * @param instance whether the provider has created the instance
 * @param node the node, or null if the machine has not joined
 */
public record Machine(
        String name,
        String kubelet,
        Instant madeAt,
        @Nullable Instant deletedAt,
        List<String> finalizers,
        String error,
        String making,
        boolean instance,
        @Nullable MachineNode node) {
    public Machine {
        finalizers = List.copyOf(finalizers);
    }

    public Optional<Instant> leaving() {
        return Optional.ofNullable(deletedAt);
    }

    public Optional<MachineNode> joined() {
        return Optional.ofNullable(node);
    }

    /**
     * The node of a machine.
     *
     * @param kubelet the running version, without a leading v
     * @param problem why it is not Ready, such as "KubeletNotReady: cni plugin not initialized"; "" if it is Ready
     * @param since the last transition of the Ready condition
     */
    public record MachineNode(String name, String kubelet, String problem, Instant since) {
        public boolean ready() {
            return problem.isEmpty();
        }
    }
}
