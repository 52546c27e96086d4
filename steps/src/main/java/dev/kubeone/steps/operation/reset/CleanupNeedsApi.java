package dev.kubeone.steps.operation.reset;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.stream.Collectors;

/** Refuses to destroy a cluster whose volumes or load balancers should be deleted but cannot be listed. */
public final class CleanupNeedsApi implements Guard {

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var kinds = RemoveProviderResources.requested(view);
        var api = view.facts().api();
        if (kinds.isEmpty() || api.reachable() || api.problem().isEmpty()) {
            return List.of();
        }
        return List.of(blocker(
                "",
                kinds.stream().map(RemoveProviderResources::plural).collect(Collectors.joining(" and "))
                        + " cannot be deleted because the Kubernetes API is unavailable (" + api.problem() + ")",
                "restore the API, or reset with --remove-volumes=false --remove-lb-services=false and delete them at"
                        + " the provider"));
    }
}
