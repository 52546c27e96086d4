package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Cilium's local redirect policies depend on its kube-proxy replacement. */
final class RedirectNeedsReplacement implements Rule {
    @Override
    public String sentence() {
        return "Cilium's `enableLocalRedirectPolicy` requires `kubeProxyReplacement: strict`.";
    }

    @Override
    public List<String> fields() {
        return List.of(
                "clusterNetwork.cni.cilium.enableLocalRedirectPolicy",
                "clusterNetwork.cni.cilium.kubeProxyReplacement");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        Cni.Cilium cilium = cluster.clusterNetwork().cni().cilium();
        if (cilium != null && cilium.enableLocalRedirectPolicy() && !cilium.replacesKubeProxy()) {
            findings.problem(
                    "clusterNetwork.cni.cilium.enableLocalRedirectPolicy",
                    "requires kubeProxyReplacement: strict",
                    "Set it together with kubeProxy.skipInstallation");
        }
    }
}
