package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Both DNS caches would listen on the same address. */
final class LocalRedirectAlone implements Rule {
    @Override
    public String sentence() {
        return "Cilium's `enableLocalRedirectPolicy` cannot be used with `features.nodeLocalDNS`.";
    }

    @Override
    public List<String> fields() {
        return List.of("clusterNetwork.cni.cilium.enableLocalRedirectPolicy", "features.nodeLocalDNS.deploy");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        Cni.Cilium cilium = cluster.clusterNetwork().cni().cilium();
        boolean redirect = cilium != null && cilium.enableLocalRedirectPolicy();
        if (redirect && cluster.features().nodeLocalDNS().deploy()) {
            findings.problem(
                    "clusterNetwork.cni.cilium.enableLocalRedirectPolicy",
                    "deploys a DNS cache that conflicts with features.nodeLocalDNS",
                    "Set features: {nodeLocalDNS: {deploy: false}}");
        }
    }
}
