package dev.kubeone.steps.machines;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.step.ClusterStep;
import java.util.List;

/** Worker nodes provisioned by machine-controller. */
public final class MachineDeployments extends Feature {
    public MachineDeployments() {
        super(
                "machine-deployments",
                DriftKind.machines,
                "MachineDeployments of dynamicWorkers, and their machines Ready at the cluster's version");
    }

    @Override
    public List<ClusterStep<?>> onMachines() {
        return List.of(
                new ApplyMachineDeployment(),
                new UpgradeMachineDeployment(),
                new RollOutMachines(),
                new RemoveMachines());
    }
}
