package dev.kubeone.steps.index;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.addons.RemoveComponents;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.helm.UninstallHelmReleases;
import dev.kubeone.steps.step.ClusterStep;
import java.util.List;

/** Removes components, addons and Helm releases that are no longer in the manifest. */
final class UnwantedComponents extends Feature {
    public UnwantedComponents() {
        super(
                "unwanted-components",
                DriftKind.addons,
                "a cluster without the components, addons and Helm releases that were removed from the manifest, except for user data");
    }

    @Override
    public List<ClusterStep<?>> onCluster() {
        return List.of(new RemoveComponents(), new UninstallHelmReleases());
    }
}
