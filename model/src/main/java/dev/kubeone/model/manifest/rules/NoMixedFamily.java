package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.ClusterNetwork;
import dev.kubeone.model.manifest.DynamicWorker;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** IPv6-only and IPv6-primary clusters are not supported yet. */
final class NoMixedFamily implements Rule {
    @Override
    public String sentence() {
        return "`ipFamily` must be `IPv4` or `IPv4+IPv6`.";
    }

    @Override
    public List<String> fields() {
        return List.of("clusterNetwork.ipFamily", "dynamicWorkers[].providerSpec.network.ipFamily");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        refuse("clusterNetwork.ipFamily", cluster.clusterNetwork().ipFamily(), findings);
        for (int i = 0; i < cluster.dynamicWorkers().size(); i++) {
            DynamicWorker.Network network =
                    cluster.dynamicWorkers().get(i).providerSpec().network();
            if (network != null) {
                refuse("dynamicWorkers[" + i + "].providerSpec.network.ipFamily", network.ipFamily(), findings);
            }
        }
    }

    private static void refuse(String path, String family, Findings findings) {
        if (family.startsWith(ClusterNetwork.IPV6)) {
            findings.problem(path, family + " is not supported", "Use IPv4 or IPv4+IPv6");
        }
    }
}
