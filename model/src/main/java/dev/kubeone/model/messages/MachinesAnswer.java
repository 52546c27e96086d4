package dev.kubeone.model.messages;

import java.util.List;

/** A cluster's MachineDeployments with their machines. */
public record MachinesAnswer(List<Deployment> machineDeployments) {
    public MachinesAnswer {
        machineDeployments = List.copyOf(machineDeployments);
    }

    /**
     * @param kubelet the desired kubelet version
     * @param unfinished a description of the remaining rollout, or ""
     */
    public record Deployment(
            String name, int replicas, String kubelet, boolean paused, String unfinished, List<Machine> machines) {
        public Deployment {
            machines = List.copyOf(machines);
        }
    }

    /**
     * @param node the node name, or ""
     * @param state "Ready", or the reason that the machine is not ready
     */
    public record Machine(String name, String kubelet, String node, String state) {}
}
