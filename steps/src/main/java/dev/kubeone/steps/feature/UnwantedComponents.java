package dev.kubeone.steps.feature;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.guards.Guard;
import dev.kubeone.steps.guards.UserDataPruned;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.work.RemoveComponents;
import dev.kubeone.steps.work.UninstallHelmReleases;
import java.util.List;

/** What a manifest wants no more. */
final class UnwantedComponents implements Feature {
    @Override
    public String name() {
        return "unwanted-components";
    }

    @Override
    public String gives() {
        return "a cluster without the components, addons and Helm releases that were removed from the manifest, except for user data";
    }

    @Override
    public DriftKind drift() {
        return DriftKind.addons;
    }

    @Override
    public List<ClusterStep<?>> onCluster() {
        return List.of(new RemoveComponents(), new UninstallHelmReleases());
    }

    @Override
    public List<Guard> guards(RunKind kind) {
        return kind == RunKind.RESET ? List.of() : List.of(new UserDataPruned());
    }
}
