package dev.kubeone.steps.feature;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.guards.AddonsExist;
import dev.kubeone.steps.guards.Guard;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.work.ApplyAddons;
import java.util.List;

/** What the operator keeps in a folder. */
final class UserAddons implements Feature {
    @Override
    public String name() {
        return "user-addons";
    }

    @Override
    public String gives() {
        return "the manifests of the addons folder";
    }

    @Override
    public DriftKind drift() {
        return DriftKind.addons;
    }

    @Override
    public List<ClusterStep<?>> onCluster() {
        return List.of(ApplyAddons.beforeReleases());
    }

    @Override
    public List<Guard> guards(RunKind kind) {
        return kind == RunKind.RESET ? List.of() : List.of(new AddonsExist());
    }
}
