package dev.kubeone.model.manifest;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * The address ranges and network components of the cluster.
 *
 * @param podSubnetIPv6 "" if IPv6 is disabled
 * @param serviceSubnetIPv6 "" if IPv6 is disabled
 * @param nodeCIDRMaskSizeIPv4 the prefix length of each node's IPv4 pod CIDR
 * @param nodeCIDRMaskSizeIPv6 the prefix length of each node's IPv6 pod CIDR
 * @param clusterDNS the name servers of pods; empty for the cluster's own
 */
@RecordBuilder
public record ClusterNetwork(
        String podSubnet,
        String serviceSubnet,
        String podSubnetIPv6,
        String serviceSubnetIPv6,
        String serviceDomainName,
        String nodePortRange,
        Cni cni,
        KubeProxy kubeProxy,
        String ipFamily,
        Integer nodeCIDRMaskSizeIPv4,
        Integer nodeCIDRMaskSizeIPv6,
        List<String> clusterDNS) {
    public static final String IPV4 = "IPv4";
    public static final String IPV6 = "IPv6";
    public static final String IPV4_IPV6 = "IPv4+IPv6";
    public static final String IPV6_IPV4 = "IPv6+IPv4";

    private static final int MASK_IPV4 = 24;
    private static final int MASK_IPV6 = 64;

    public ClusterNetwork {
        // Manifests in histories of older versions are IPv4-only.
        podSubnetIPv6 = podSubnetIPv6 == null ? "" : podSubnetIPv6;
        serviceSubnetIPv6 = serviceSubnetIPv6 == null ? "" : serviceSubnetIPv6;
        ipFamily = ipFamily == null ? IPV4 : ipFamily;
        nodeCIDRMaskSizeIPv4 = nodeCIDRMaskSizeIPv4 == null ? MASK_IPV4 : nodeCIDRMaskSizeIPv4;
        nodeCIDRMaskSizeIPv6 = nodeCIDRMaskSizeIPv6 == null ? MASK_IPV6 : nodeCIDRMaskSizeIPv6;
        clusterDNS = clusterDNS == null ? List.of() : List.copyOf(clusterDNS);
    }

    public ClusterNetwork with(Cni other) {
        return toBuilder().cni(other).build();
    }

    public ClusterNetworkBuilder toBuilder() {
        return ClusterNetworkBuilder.builder(this);
    }

    public boolean hasIpv6() {
        return ipFamily.contains(IPV6);
    }

    public boolean dualStack() {
        return ipFamily.contains("+");
    }
}
