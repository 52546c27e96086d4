package dev.kubeone.steps.dns;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.feature.Phase;
import java.util.List;

/** What kubeadm deploys into every cluster. */
public final class DefaultAddons extends Feature {
    public DefaultAddons() {
        super(
                RestoreAddons.NAME,
                DriftKind.addons,
                "CoreDNS, kube-proxy and kubeadm's own ConfigMaps, also after somebody has deleted them");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(Phase.MEMBER, new RestoreAddons()));
    }
}
