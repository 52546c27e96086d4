package dev.kubeone.steps.feature;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.guards.ChartsCanBeFetched;
import dev.kubeone.steps.guards.Guard;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.work.ApplyAddons;
import dev.kubeone.steps.work.ApplyHelmRelease;
import java.util.List;

/** What Helm keeps installed. */
final class HelmReleases implements Feature {
    @Override
    public String name() {
        return "helm-releases";
    }

    @Override
    public String gives() {
        return "the manifest's Helm releases, and the addons that depend on them";
    }

    @Override
    public DriftKind drift() {
        return DriftKind.addons;
    }

    @Override
    public List<ClusterStep<?>> onCluster() {
        return List.of(new ApplyHelmRelease(), ApplyAddons.afterReleases());
    }

    @Override
    public List<Guard> guards(RunKind kind) {
        return kind == RunKind.RESET ? List.of() : List.of(new ChartsCanBeFetched());
    }
}
