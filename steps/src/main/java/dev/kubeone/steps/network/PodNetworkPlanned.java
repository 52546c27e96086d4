package dev.kubeone.steps.network;

import dev.kubeone.model.manifest.MissingPodNetwork;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Warns if nothing deploys a pod network. Without one, no node becomes Ready and the run waits in its final checks. */
public final class PodNetworkPlanned implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        return view.toInitialise().flatMap(first -> MissingPodNetwork.warning(view.manifest())).stream()
                .toList();
    }
}
