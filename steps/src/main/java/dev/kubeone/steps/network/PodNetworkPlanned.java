package dev.kubeone.steps.network;

import dev.kubeone.model.manifest.MissingPodNetwork;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Somebody brings a pod network: without one no node becomes Ready, and the run waits at its end. */
public final class PodNetworkPlanned implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        return view.toInitialise().flatMap(first -> MissingPodNetwork.warning(view.manifest())).stream()
                .toList();
    }
}
