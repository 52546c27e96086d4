package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.ClusterSubnet;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.model.schema.Findings;
import java.util.List;
import java.util.stream.Stream;

/** Pod, Service and host addresses must not overlap, or routing would be ambiguous. */
final class DisjointNetworks implements Rule {
    @Override
    public String sentence() {
        return "The pod network, the service network and the host addresses must not overlap.";
    }

    @Override
    public List<String> fields() {
        return Stream.concat(
                        Stream.of("podSubnet", "podSubnetIPv6", "serviceSubnet", "serviceSubnetIPv6")
                                .map(field -> "clusterNetwork." + field),
                        PlacedHost.fields("publicAddress", "privateAddress", "ipv6Addresses").stream())
                .toList();
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        List<ClusterSubnet> networks = ClusterSubnet.of(cluster.clusterNetwork());
        for (int i = 0; i < networks.size(); i++) {
            for (ClusterSubnet other : networks.subList(0, i)) {
                overlapping(networks.get(i), other, findings);
            }
        }
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            String publicAddress = placed.host().publicAddress();
            String privateAddress = placed.host().privateAddress();
            outside(networks, placed.field("publicAddress"), publicAddress, findings);
            placed.host()
                    .ipv6Addresses()
                    .forEach(address -> outside(networks, placed.field("ipv6Addresses"), address, findings));
            if (!privateAddress.equals(publicAddress)) {
                outside(networks, placed.field("privateAddress"), privateAddress, findings);
            }
        }
    }

    private static void overlapping(ClusterSubnet network, ClusterSubnet other, Findings findings) {
        if (network.range().overlaps(other.range())) {
            String both = "the " + network.name() + " overlaps the " + other.name();
            findings.problem("clusterNetwork." + network.field(), both, "Choose networks that do not overlap");
        }
    }

    private static void outside(List<ClusterSubnet> networks, String path, String address, Findings findings) {
        for (ClusterSubnet network : networks) {
            if (IpAddress.parse(address).filter(network.range()::contains).isPresent()) {
                String message = address + " is inside the " + network.name();
                findings.problem(path, message, "Choose a network that contains no host address");
            }
        }
    }
}
