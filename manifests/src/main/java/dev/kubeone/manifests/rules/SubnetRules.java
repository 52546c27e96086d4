package dev.kubeone.manifests.rules;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.model.manifest.ClusterNetwork;
import dev.kubeone.model.manifest.ClusterSubnet;
import dev.kubeone.model.manifest.DynamicWorker;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.model.network.IpAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Rules about the pod and Service subnets. */
final class SubnetRules {
    /** kubeadm's limit on the difference in prefix length, imposed by the size of the allocator's bitmap. */
    private static final int POD_SUBNET_SIZE_MOST_BITS = 16;

    private static final int SERVICE_SUBNET_SIZE_MOST_BITS = 20;
    private static final int LEAST_BITS = 4;
    /** kubeadm's limit on the difference in prefix length, imposed by the size of the allocator's bitmap. */
    private static final int WIDEST = 16;

    private static final Set<String> PROVIDERS = Set.of("aws", "vsphere", "none");

    static final List<Rule> ALL = List.of(
            new Rule(
                    "DisjointNetworks",
                    "The pod network, the service network and the host addresses must not overlap.",
                    Stream.concat(
                                    Stream.of("podSubnet", "podSubnetIPv6", "serviceSubnet", "serviceSubnetIPv6")
                                            .map(field -> "clusterNetwork." + field),
                                    PlacedHost.fields("publicAddress", "privateAddress", "ipv6Addresses").stream())
                            .toList(),
                    SubnetRules::disjointNetworks),
            new Rule(
                    "PodSubnetSize",
                    "`clusterNetwork.podSubnet` must fit one subnet of size `nodeCIDRMaskSizeIPv4` per host, and "
                            + "its prefix can be at most 16 bits shorter.",
                    List.of("clusterNetwork.podSubnet", "clusterNetwork.nodeCIDRMaskSizeIPv4"),
                    SubnetRules::podSubnetSize),
            new Rule(
                    "ServiceSubnetSize",
                    "The prefix length of `clusterNetwork.serviceSubnet` must be /12 to /28, and that of "
                            + "`serviceSubnetIPv6` /108 to /124.",
                    List.of("clusterNetwork.serviceSubnet", "clusterNetwork.serviceSubnetIPv6"),
                    SubnetRules::serviceSubnetSize),
            new Rule(
                    "PodSubnetSizeIpv6",
                    "`clusterNetwork.podSubnetIPv6` must fit one subnet of size `nodeCIDRMaskSizeIPv6` per host, "
                            + "and its prefix can be at most 16 bits shorter.",
                    List.of("clusterNetwork.podSubnetIPv6", "clusterNetwork.nodeCIDRMaskSizeIPv6"),
                    SubnetRules::podSubnetSizeIpv6),
            new Rule(
                    "NoMixedFamily",
                    "`ipFamily` must be `IPv4` or `IPv4+IPv6`.",
                    List.of("clusterNetwork.ipFamily", "dynamicWorkers[].providerSpec.network.ipFamily"),
                    SubnetRules::noMixedFamily),
            new Rule(
                    "DualStackProvider",
                    "Only aws, vsphere and none support `IPv4+IPv6`.",
                    List.of("clusterNetwork.ipFamily", "dynamicWorkers[].providerSpec.network.ipFamily"),
                    SubnetRules::dualStackProvider),
            new Rule(
                    "Ipv6AddressesGiven",
                    "With `IPv4+IPv6`, every host requires `ipv6Addresses` unless the provider assigns them.",
                    PlacedHost.fields("ipv6Addresses"),
                    SubnetRules::ipv6AddressesGiven));

    private SubnetRules() {}

    /** Pod, Service and host addresses must not overlap, or routing would be ambiguous. */
    private static void disjointNetworks(KubeOneCluster cluster, Diagnostics diagnostics) {
        List<ClusterSubnet> networks = ClusterSubnet.of(cluster.clusterNetwork());
        for (int i = 0; i < networks.size(); i++) {
            for (ClusterSubnet other : networks.subList(0, i)) {
                overlapping(networks.get(i), other, diagnostics);
            }
        }
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            String publicAddress = placed.host().publicAddress();
            String privateAddress = placed.host().privateAddress();
            outside(networks, placed.field("publicAddress"), publicAddress, diagnostics);
            placed.host()
                    .ipv6Addresses()
                    .forEach(address -> outside(networks, placed.field("ipv6Addresses"), address, diagnostics));
            if (!privateAddress.equals(publicAddress)) {
                outside(networks, placed.field("privateAddress"), privateAddress, diagnostics);
            }
        }
    }

    private static void overlapping(ClusterSubnet network, ClusterSubnet other, Diagnostics diagnostics) {
        if (network.range().overlaps(other.range())) {
            String both = "the " + network.name() + " overlaps the " + other.name();
            diagnostics.problem("clusterNetwork." + network.field(), both, "Choose networks that do not overlap");
        }
    }

    private static void outside(List<ClusterSubnet> networks, String path, String address, Diagnostics diagnostics) {
        for (ClusterSubnet network : networks) {
            if (IpAddress.parse(address).filter(network.range()::contains).isPresent()) {
                String message = address + " is inside the " + network.name();
                diagnostics.problem(path, message, "Choose a network that contains no host address");
            }
        }
    }

    /** The IPv4 pod network must be large enough to allocate a CIDR to every node. */
    private static void podSubnetSize(KubeOneCluster cluster, Diagnostics diagnostics) {
        String subnet = cluster.clusterNetwork().podSubnet();
        if (diagnostics.unread("clusterNetwork.nodeCIDRMaskSizeIPv4")) {
            return;
        }
        int mask = cluster.clusterNetwork().nodeCIDRMaskSizeIPv4();
        int widest = Math.max(0, mask - POD_SUBNET_SIZE_MOST_BITS);
        int prefix = Cidr.parse(subnet).map(Cidr::prefix).orElse(widest);
        long rooms = prefix > mask ? 0 : 1L << (mask - prefix);
        int hosts = cluster.hosts().size();
        if (prefix < widest) {
            diagnostics.problem(
                    "clusterNetwork.podSubnet",
                    subnet + " is too large for kubeadm",
                    "Use a prefix length of at least /" + widest);
        } else if (rooms < Math.max(1, hosts)) {
            String message = subnet + " has room for only " + rooms + " of " + hosts + " hosts";
            var larger = Cidr.parse(subnet)
                    .map(small -> new Cidr(small.address(), prefixFor(mask, hosts)))
                    .map(large -> ", such as " + large.ipv4At(0) + "/" + large.prefix()
                            + ". With Canal or flannel, a running cluster can grow to it");
            diagnostics.problem("clusterNetwork.podSubnet", message, hint(mask, hosts) + larger.orElse(""));
        }
    }

    static String hint(int mask, int hosts) {
        return "Each node needs a /" + mask + ". Use a /" + prefixFor(mask, hosts) + " or a larger network";
    }

    private static int prefixFor(int mask, int hosts) {
        return Math.max(0, mask - (Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, hosts) - 1)));
    }

    /**
     * kubeadm requires at least ten Service addresses (DNS uses the tenth), and the API server allows at most 20 host bits.
     */
    private static void serviceSubnetSize(KubeOneCluster cluster, Diagnostics diagnostics) {
        serviceSubnetSize("serviceSubnet", cluster.clusterNetwork().serviceSubnet(), diagnostics);
        serviceSubnetSize("serviceSubnetIPv6", cluster.clusterNetwork().serviceSubnetIPv6(), diagnostics);
    }

    private static void serviceSubnetSize(String field, String subnet, Diagnostics diagnostics) {
        Cidr.parse(subnet).ifPresent(network -> {
            int bits = network.address().bits() - network.prefix();
            if (bits > SERVICE_SUBNET_SIZE_MOST_BITS || bits < LEAST_BITS) {
                String message = subnet + " is too " + (bits > SERVICE_SUBNET_SIZE_MOST_BITS ? "large" : "small")
                        + " for Kubernetes";
                int all = network.address().bits();
                String hint =
                        "Use a prefix from /" + (all - SERVICE_SUBNET_SIZE_MOST_BITS) + " to /" + (all - LEAST_BITS);
                diagnostics.problem("clusterNetwork." + field, message, hint);
            }
        });
    }

    /** The IPv6 pod network must be large enough to allocate a CIDR to every node. */
    private static void podSubnetSizeIpv6(KubeOneCluster cluster, Diagnostics diagnostics) {
        ClusterNetwork network = cluster.clusterNetwork();
        if (!network.hasIpv6() || diagnostics.unread("clusterNetwork.nodeCIDRMaskSizeIPv6")) {
            return;
        }
        int mask = network.nodeCIDRMaskSizeIPv6();
        int prefix = Cidr.parse(network.podSubnetIPv6()).map(Cidr::prefix).orElse(mask - WIDEST);
        int hosts = cluster.hosts().size();
        if (prefix < mask - WIDEST) {
            diagnostics.problem(
                    "clusterNetwork.podSubnetIPv6",
                    network.podSubnetIPv6() + " is too large for kubeadm",
                    "Use a prefix length of at least /" + (mask - WIDEST));
        } else if (prefix > mask || 1L << (mask - prefix) < hosts) {
            diagnostics.problem(
                    "clusterNetwork.podSubnetIPv6",
                    network.podSubnetIPv6() + " is too small for " + hosts + " hosts",
                    hint(mask, hosts));
        }
    }

    /** IPv6-only and IPv6-primary clusters are not supported yet. */
    private static void noMixedFamily(KubeOneCluster cluster, Diagnostics diagnostics) {
        refuseOfNoMixedFamily(
                "clusterNetwork.ipFamily", cluster.clusterNetwork().ipFamily(), diagnostics);
        for (int i = 0; i < cluster.dynamicWorkers().size(); i++) {
            DynamicWorker.Network network =
                    cluster.dynamicWorkers().get(i).providerSpec().network();
            if (network != null) {
                refuseOfNoMixedFamily(
                        "dynamicWorkers[" + i + "].providerSpec.network.ipFamily", network.ipFamily(), diagnostics);
            }
        }
    }

    private static void refuseOfNoMixedFamily(String path, String family, Diagnostics diagnostics) {
        if (family.startsWith(ClusterNetwork.IPV6)) {
            diagnostics.problem(path, family + " is not supported", "Use IPv4 or IPv4+IPv6");
        }
    }

    /** Other providers do not assign both IPv4 and IPv6 addresses. */
    private static void dualStackProvider(KubeOneCluster cluster, Diagnostics diagnostics) {
        String provider = cluster.cloudProvider().name();
        if (provider.isEmpty() || PROVIDERS.contains(provider)) {
            return;
        }
        if (cluster.clusterNetwork().dualStack()) {
            refuseOfDualStackProvider("clusterNetwork.ipFamily", provider, diagnostics);
        }
        for (int i = 0; i < cluster.dynamicWorkers().size(); i++) {
            DynamicWorker.Network network =
                    cluster.dynamicWorkers().get(i).providerSpec().network();
            if (network != null && network.ipFamily().equals(ClusterNetwork.IPV4_IPV6)) {
                refuseOfDualStackProvider(
                        "dynamicWorkers[" + i + "].providerSpec.network.ipFamily", provider, diagnostics);
            }
        }
    }

    private static void refuseOfDualStackProvider(String path, String provider, Diagnostics diagnostics) {
        diagnostics.problem(path, "the provider " + provider + " does not support dual-stack networking", "Use IPv4");
    }

    /**
     * A node's IPv6 address must be in the manifest, because it cannot be detected reliably on a host with several
     * addresses.
     */
    private static void ipv6AddressesGiven(KubeOneCluster cluster, Diagnostics diagnostics) {
        boolean ours = cluster.cloudProvider().name().equals("none");
        if (!cluster.clusterNetwork().hasIpv6() || !ours) {
            return;
        }
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            boolean given =
                    !placed.host().ipv6Addresses().isEmpty() || diagnostics.unreadWithin(placed.field("ipv6Addresses"));
            if (!given) {
                diagnostics.problem(
                        placed.path(),
                        "ipv6Addresses is missing",
                        "A dual-stack cluster requires an IPv6 address for every host");
            }
        }
    }
}
