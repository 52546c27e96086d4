package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Cilium's Gateway API support depends on its kube-proxy replacement. */
final class GatewayNeedsReplacement implements Rule {
    @Override
    public String sentence() {
        return "Cilium's `enableGatewayAPI` requires `kubeProxyReplacement: strict`.";
    }

    @Override
    public List<String> fields() {
        return List.of("clusterNetwork.cni.cilium.enableGatewayAPI", "clusterNetwork.cni.cilium.kubeProxyReplacement");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        Cni.Cilium cilium = cluster.clusterNetwork().cni().cilium();
        if (cilium != null && cilium.enableGatewayAPI() && !cilium.replacesKubeProxy()) {
            findings.problem(
                    "clusterNetwork.cni.cilium.enableGatewayAPI",
                    "requires kubeProxyReplacement: strict",
                    "Set it together with kubeProxy.skipInstallation");
        }
    }
}
