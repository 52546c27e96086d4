package dev.kubeone.steps.machines;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.step.ClusterStep;
import java.util.List;

/** The credentials used to provision machines. */
public final class MachineSecrets extends Feature {
    public MachineSecrets() {
        super(
                "machine-credentials",
                DriftKind.addons,
                "the provider's credentials for machine-controller, and those of registries for its machines, as Secrets");
    }

    @Override
    public List<ClusterStep<?>> onCluster() {
        return List.of(new PublishMachineCredentials());
    }
}
