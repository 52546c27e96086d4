package dev.kubeone.steps.kubernetes.machines;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * A MachineDeployment and its machines.
 *
 * @param namespace of it and its machines
 * @param ours whether a manifest made it
 * @param autoscaled whether an autoscaler decides how many machines there are
 * @param machines all of them, old ones and those that are being deleted included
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
    /** What marks those that a manifest made. */
    public static final String OWNER_LABEL = "app.kubernetes.io/managed-by";

    public static final String OWNER = "kubeone";

    private static final String AUTOSCALER = "/cluster-api-autoscaler-node-group-";

    public MachineDeployment {
        machines = List.copyOf(machines);
    }

    /** Whether an autoscaler reads the annotation, which begins with the group of the MachineDeployment. */
    public static boolean isAutoscalers(String annotation) {
        return annotation.contains(AUTOSCALER);
    }

    /** The version that a machine's specification asks for, in the form of either controller, without a leading v. */
    public static String kubelet(JsonNode machine) {
        return machine.path("versions")
                .path("kubelet")
                .asText(machine.path("version").asText())
                .replaceFirst("^v", "");
    }

    /**
     * What it says.
     *
     * @param kubelet version without a leading v
     */
    public record Wanted(long generation, int replicas, String kubelet, boolean paused) {}

    /**
     * What its controller says.
     *
     * @param seen the generation that it is of
     * @param replicas how many machines there are
     * @param updated how many of them are as the MachineDeployment says
     */
    public record Status(long seen, int replicas, int updated, int available) {}
}
