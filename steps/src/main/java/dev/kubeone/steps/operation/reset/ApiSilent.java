package dev.kubeone.steps.operation.reset;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/** Warns about the cleanup that a reset skips if the cluster's API is unavailable. */
public final class ApiSilent implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        return view.facts().api().reachable() || view.servingHosts().stream().noneMatch(HostView::member)
                ? List.of()
                : List.of(
                        "the Kubernetes API is unavailable, so pods are not evicted, and Node objects and cloud volumes are left unchanged");
    }
}
