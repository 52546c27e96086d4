package dev.kubeone.steps.kubernetes.machines;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A machine of a MachineDeployment.
 *
 * @param kubelet version that it is to have, without a leading v
 * @param deletedAt when somebody asked for its end, or null
 * @param finalizers what must be done before it is gone
 * @param error what its controller says of it: "InsufficientResources: quota exceeded", or ""
 * @param making what its controller says of it while it is being made, or ""
 * @param instance whether the provider has made it
 * @param node what it is in the cluster, or null while it has not joined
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
     * @param kubelet version that runs, without a leading v
     * @param problem why it is not Ready: "KubeletNotReady: cni plugin not initialized"; "" if it is
     * @param since when it became, or ceased to be, Ready
     */
    public record MachineNode(String name, String kubelet, String problem, Instant since) {
        public boolean ready() {
            return problem.isEmpty();
        }
    }
}
