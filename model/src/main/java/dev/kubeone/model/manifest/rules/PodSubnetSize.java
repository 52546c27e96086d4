package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** The IPv4 pod network must be large enough to allocate a CIDR to every node. */
final class PodSubnetSize implements Rule {
    private static final String PATH = "clusterNetwork.podSubnet";
    /** kubeadm's limit on the difference in prefix length, imposed by the size of the allocator's bitmap. */
    private static final int MOST_BITS = 16;

    @Override
    public String sentence() {
        return "`clusterNetwork.podSubnet` must fit one subnet of size `nodeCIDRMaskSizeIPv4` per host, and "
                + "its prefix can be at most 16 bits shorter.";
    }

    @Override
    public List<String> fields() {
        return List.of("clusterNetwork.podSubnet", "clusterNetwork.nodeCIDRMaskSizeIPv4");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        String subnet = cluster.clusterNetwork().podSubnet();
        if (findings.unread("clusterNetwork.nodeCIDRMaskSizeIPv4")) {
            return;
        }
        int mask = cluster.clusterNetwork().nodeCIDRMaskSizeIPv4();
        int widest = Math.max(0, mask - MOST_BITS);
        int prefix = Cidr.parse(subnet).map(Cidr::prefix).orElse(widest);
        long rooms = prefix > mask ? 0 : 1L << (mask - prefix);
        int hosts = cluster.hosts().size();
        if (prefix < widest) {
            findings.problem(PATH, subnet + " is too large for kubeadm", "Use a prefix length of at least /" + widest);
        } else if (rooms < Math.max(1, hosts)) {
            String message = subnet + " has room for only " + rooms + " of " + hosts + " hosts";
            findings.problem(PATH, message, hint(mask, hosts));
        }
    }

    static String hint(int mask, int hosts) {
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, hosts) - 1);
        return "Each node needs a /" + mask + ". Use a /" + Math.max(0, mask - bits) + " or a larger network";
    }
}
