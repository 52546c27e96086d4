package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.ClusterNetwork;
import dev.kubeone.model.manifest.DynamicWorker;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;
import java.util.Set;

/** Other providers do not assign both IPv4 and IPv6 addresses. */
final class DualStackProvider implements Rule {
    private static final Set<String> PROVIDERS = Set.of("aws", "vsphere", "none");

    @Override
    public String sentence() {
        return "Only aws, vsphere and none support `IPv4+IPv6`.";
    }

    @Override
    public List<String> fields() {
        return List.of("clusterNetwork.ipFamily", "dynamicWorkers[].providerSpec.network.ipFamily");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        String provider = cluster.cloudProvider().name();
        if (provider.isEmpty() || PROVIDERS.contains(provider)) {
            return;
        }
        if (cluster.clusterNetwork().dualStack()) {
            refuse("clusterNetwork.ipFamily", provider, findings);
        }
        for (int i = 0; i < cluster.dynamicWorkers().size(); i++) {
            DynamicWorker.Network network =
                    cluster.dynamicWorkers().get(i).providerSpec().network();
            if (network != null && network.ipFamily().equals(ClusterNetwork.IPV4_IPV6)) {
                refuse("dynamicWorkers[" + i + "].providerSpec.network.ipFamily", provider, findings);
            }
        }
    }

    private static void refuse(String path, String provider, Findings findings) {
        findings.problem(path, "the provider " + provider + " does not support dual-stack networking", "Use IPv4");
    }
}
