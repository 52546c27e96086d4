package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.ClusterNetwork;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** The IPv6 pod network must be large enough to allocate a CIDR to every node. */
final class PodSubnetSizeIpv6 implements Rule {
    private static final String PATH = "clusterNetwork.podSubnetIPv6";
    /** kubeadm's limit on the difference in prefix length, imposed by the size of the allocator's bitmap. */
    private static final int WIDEST = 16;

    @Override
    public String sentence() {
        return "`clusterNetwork.podSubnetIPv6` must fit one subnet of size `nodeCIDRMaskSizeIPv6` per host, "
                + "and its prefix can be at most 16 bits shorter.";
    }

    @Override
    public List<String> fields() {
        return List.of("clusterNetwork.podSubnetIPv6", "clusterNetwork.nodeCIDRMaskSizeIPv6");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        ClusterNetwork network = cluster.clusterNetwork();
        if (!network.hasIpv6() || findings.unread("clusterNetwork.nodeCIDRMaskSizeIPv6")) {
            return;
        }
        int mask = network.nodeCIDRMaskSizeIPv6();
        int prefix = Cidr.parse(network.podSubnetIPv6()).map(Cidr::prefix).orElse(mask - WIDEST);
        int hosts = cluster.hosts().size();
        if (prefix < mask - WIDEST) {
            findings.problem(
                    PATH,
                    network.podSubnetIPv6() + " is too large for kubeadm",
                    "Use a prefix length of at least /" + (mask - WIDEST));
        } else if (prefix > mask || 1L << (mask - prefix) < hosts) {
            findings.problem(
                    PATH,
                    network.podSubnetIPv6() + " is too small for " + hosts + " hosts",
                    PodSubnetSize.hint(mask, hosts));
        }
    }
}
