package dev.kubeone.steps.repair;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.steps.etcd.EtcdCluster;
import dev.kubeone.steps.plan.ClusterView;

/** If a member has other data, the objects that the API returns depend on which API server responds. */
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
        return view.seeing(view.facts().with(view.facts().hosts(), api));
    }
}
