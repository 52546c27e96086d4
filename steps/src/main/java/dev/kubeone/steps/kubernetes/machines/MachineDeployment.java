package dev.kubeone.steps.kubernetes.machines;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * A MachineDeployment and its machines.
 *
 * @param ours whether it was created from a manifest
 * @param autoscaled whether an autoscaler controls the replica count
 * @param machines all machines, including outdated and terminating ones
 */
public record MachineDeployment(
        String name,
        String namespace,
        MachineProvisioner maker,
        boolean ours,
        boolean autoscaled,
        Wanted wanted,
        Status status,
        List<Machine> machines) {
    /** The label of MachineDeployments that were created from a manifest. */
    public static final String OWNER_LABEL = "app.kubernetes.io/managed-by";

    public static final String OWNER = "kubeone";

    private static final String AUTOSCALER = "/cluster-api-autoscaler-node-group-";

    public MachineDeployment {
        machines = List.copyOf(machines);
    }

    /** Whether this is an autoscaler annotation. Its prefix is the API group of the MachineDeployment. */
    public static boolean isAutoscalers(String annotation) {
        return annotation.contains(AUTOSCALER);
    }

    /** Returns the kubelet version from a machine spec of either controller, without a leading v. */
    public static String kubelet(JsonNode machine) {
        return machine.path("versions")
                .path("kubelet")
                .asText(machine.path("version").asText())
                .replaceFirst("^v", "");
    }

    /**
     * The desired state.
     *
     * @param kubelet version without a leading v
     */
    public record Wanted(long generation, int replicas, String kubelet, boolean paused) {}

    /**
     * The status reported by the controller.
     *
     * @param seen the observed generation
     * @param updated the number of machines that match the current template
     */
    public record Status(long seen, int replicas, int updated, int available) {}
}
