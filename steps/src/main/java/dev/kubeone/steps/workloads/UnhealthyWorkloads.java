package dev.kubeone.steps.workloads;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Warns about workloads that are already unavailable. The run's gates ignore them. */
public final class UnhealthyWorkloads implements Guard {
    private static final int NAMED = 5;

    @Override
    public List<String> warnings(ClusterView view) {
        var broken = view.facts().api().safety().unavailable();
        if (broken.isEmpty()) {
            return List.of();
        }
        var named = String.join(", ", broken.subList(0, Math.min(NAMED, broken.size())));
        var more = broken.size() > NAMED ? " and " + (broken.size() - NAMED) + " more" : "";
        return List.of("these workloads are already unavailable and will not be checked: " + named + more);
    }
}
