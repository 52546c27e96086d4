package dev.kubeone.steps.cloud;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.step.ClusterStep;
import java.util.List;

/** The credentials of the cloud provider's controllers. */
public final class CloudSecrets extends Feature {
    public CloudSecrets() {
        super("cloud-credentials", DriftKind.addons, "credentials for the cloud provider's controllers, as Secrets");
    }

    @Override
    public List<ClusterStep<?>> onCluster() {
        return List.of(new PublishCredentials());
    }
}
