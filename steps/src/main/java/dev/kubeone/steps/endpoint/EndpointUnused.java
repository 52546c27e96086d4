package dev.kubeone.steps.endpoint;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.FormerCluster;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/**
 * Detects a manifest that was copied without changing its endpoint, which would point the new kubelets at the other
 * cluster.
 */
public final class EndpointUnused implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return exists(view)
                        || view.servingHosts().stream()
                                .noneMatch(
                                        host -> EndpointCheck.ENDPOINT.of(host).apiResponds())
                ? List.of()
                : List.of(blocker(
                        "",
                        "an API server that is on none of the manifest's hosts responds at the endpoint "
                                + view.manifest().controlPlaneEndpoint(),
                        "if it belongs to another cluster, choose another apiEndpoint, or point the load balancer at the hosts in this manifest; "
                                + FormerCluster.IF_OWN));
    }

    private static boolean exists(ClusterView view) {
        return view.facts().api().reachable()
                || view.servingHosts().stream()
                        .anyMatch(host -> !host.facts().reachable()
                                || host.facts().cluster().any());
    }
}
