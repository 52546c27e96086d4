package dev.kubeone.steps.versions;

import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Checks that no component is newer than the target version, because Kubernetes cannot be downgraded. */
public final class NoDowngrade implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var target = KubernetesVersion.parse(view.version()).orElseThrow();
        return RunningComponent.of(view).stream()
                .filter(component -> component.version().compareTo(target) > 0)
                .map(component -> blocker(
                        component.where(),
                        component.name() + " is already at " + component.version() + ", but the manifest specifies "
                                + target,
                        "Kubernetes cannot be downgraded; set versions.kubernetes to " + component.version()
                                + " or newer"))
                .toList();
    }
}
