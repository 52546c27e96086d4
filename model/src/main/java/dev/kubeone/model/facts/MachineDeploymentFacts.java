package dev.kubeone.model.facts;

import dev.kubeone.model.plan.Difference;
import java.util.List;

/**
 * The observed state of a MachineDeployment.
 *
 * @param ours whether it was created from a manifest, and is therefore deleted when removed from the manifest
 * @param machines the number of machines, including outdated ones
 * @param kubelet the desired kubelet version, without a leading v
 * @param unfinished a description of the remaining rollout, or ""
 * @param differences differences from the manifest; empty if it is not in the manifest
 */
public record MachineDeploymentFacts(
        String name, boolean ours, int machines, String kubelet, String unfinished, List<Difference> differences) {
    public MachineDeploymentFacts {
        differences = List.copyOf(differences);
    }
}
