package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Cilium and kube-proxy would both handle the same Service traffic. */
final class ReplacementWithoutKubeProxy implements Rule {
    @Override
    public String sentence() {
        return "Cilium's `kubeProxyReplacement: strict` requires `kubeProxy.skipInstallation`.";
    }

    @Override
    public List<String> fields() {
        return List.of("clusterNetwork.cni.cilium.kubeProxyReplacement", "clusterNetwork.kubeProxy.skipInstallation");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        Cni.Cilium cilium = cluster.clusterNetwork().cni().cilium();
        boolean replaces = cilium != null && cilium.replacesKubeProxy();
        if (replaces && !cluster.clusterNetwork().kubeProxy().skipInstallation()) {
            findings.problem(
                    "clusterNetwork.cni.cilium.kubeProxyReplacement",
                    "replaces kube-proxy, but kube-proxy is enabled",
                    "Set kubeProxy: {skipInstallation: true}");
        }
    }
}
