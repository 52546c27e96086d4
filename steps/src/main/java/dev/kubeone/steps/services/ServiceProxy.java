package dev.kubeone.steps.services;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.step.ClusterStep;
import java.util.List;

/** kube-proxy. */
public final class ServiceProxy extends Feature {
    public ServiceProxy() {
        super(ConfigureKubeProxy.NAME, DriftKind.addons, "kube-proxy in the mode that the manifest specifies");
    }

    @Override
    public List<ClusterStep<?>> onCluster() {
        return List.of(new ConfigureKubeProxy());
    }
}
