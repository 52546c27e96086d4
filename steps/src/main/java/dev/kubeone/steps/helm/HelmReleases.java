package dev.kubeone.steps.helm;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.addons.ApplyAddons;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.step.ClusterStep;
import java.util.List;

/** The manifest's Helm releases and the addons that depend on them. */
public final class HelmReleases extends Feature {
    public HelmReleases() {
        super("helm-releases", DriftKind.addons, "the manifest's Helm releases, and the addons that depend on them");
    }

    @Override
    public List<ClusterStep<?>> onCluster() {
        return List.of(new ApplyHelmRelease(), ApplyAddons.afterReleases());
    }
}
