package dev.kubeone.steps.guards;

import dev.kubeone.model.manifest.MissingPodNetwork;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.planning.ClusterView;
import java.util.List;

/** Somebody brings a pod network: without one no node becomes Ready, and the run waits at its end. */
public final class PodNetworkPlanned implements Guard {
    @Override
    public String name() {
        return "PodNetworkPlanned";
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return List.of();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return view.toInitialise().flatMap(first -> MissingPodNetwork.warning(view.manifest())).stream()
                .toList();
    }
}
