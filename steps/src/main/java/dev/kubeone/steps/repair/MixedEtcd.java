package dev.kubeone.steps.repair;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.steps.etcd.EtcdCluster;
import dev.kubeone.steps.plan.ClusterView;

/** API servers use the member on every control plane. If one has other data, objects appear to be missing at random. */
public final class MixedEtcd {
    private MixedEtcd() {}

    /** Returns the view without the facts that came through the API, if they are unreliable. */
    public static ClusterView reliable(ClusterView view) {
        var clusters = EtcdCluster.all(view).size();
        if (clusters == 0 || (clusters == 1 && EtcdCluster.current(view).isPresent())) {
            return view;
        }
        var api = ApiFacts.NONE.toBuilder()
                .problem("the API servers read from different etcd clusters → run kubeone-client apply to repair etcd")
                .build();
        return view.seeing(new ClusterFacts(view.facts().hosts(), api));
    }
}
