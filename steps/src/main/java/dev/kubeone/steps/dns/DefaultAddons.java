package dev.kubeone.steps.dns;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import java.util.List;

/** The addons that kubeadm deploys to every cluster. */
public final class DefaultAddons extends Feature {
    public DefaultAddons() {
        super(
                RestoreAddons.NAME,
                DriftKind.addons,
                "CoreDNS, kube-proxy and the kubeadm ConfigMaps, restored if they are deleted");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(HostPhase.MEMBER, new RestoreAddons()));
    }
}
