package dev.kubeone.steps.addons;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.step.ClusterStep;
import java.util.List;

/** The user-supplied manifests in the addons directory. */
public final class UserAddons extends Feature {
    public UserAddons() {
        super("user-addons", DriftKind.addons, "the manifests in the addons directory");
    }

    @Override
    public List<ClusterStep<?>> onCluster() {
        return List.of(ApplyAddons.beforeReleases());
    }
}
