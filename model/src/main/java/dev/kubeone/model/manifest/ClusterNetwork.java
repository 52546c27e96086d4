package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.NumberCheck.NODE_MASK;
import static dev.kubeone.model.fields.NumberCheck.NODE_MASK6;
import static dev.kubeone.model.fields.TextCheck.CIDR;
import static dev.kubeone.model.fields.TextCheck.CIDR6;
import static dev.kubeone.model.fields.TextCheck.DOMAIN;
import static dev.kubeone.model.fields.TextCheck.IP_ADDRESS;
import static dev.kubeone.model.fields.TextCheck.NODE_PORT_RANGE;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.network.Cidr;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * The address ranges and network components of the cluster.
 *
 * @param podSubnet IPv4 CIDR for pods.
 * @param serviceSubnet IPv4 CIDR for Services.
 * @param podSubnetIPv6 IPv6 CIDR for pods.
 * @param serviceSubnetIPv6 IPv6 CIDR for Services.
 * @param serviceDomainName DNS domain for Services.
 * @param nodePortRange Port range for Services of type NodePort.
 * @param cni CNI plugin. If the field is present, exactly one plugin must be set.
 * @param kubeProxy kube-proxy settings.
 * @param ipFamily IP families of pods and Services. The first one is the primary family.
 * @param nodeCIDRMaskSizeIPv4 Prefix length of each node's IPv4 pod CIDR.
 * @param nodeCIDRMaskSizeIPv6 Prefix length of each node's IPv6 pod CIDR.
 * @param clusterDNS Name servers that kubelets give to pods.
 */
@RecordBuilder
@Block("cluster network")
public record ClusterNetwork(
        @Field(is = CIDR, or = "10.244.0.0/16") String podSubnet,
        @Field(is = CIDR, or = "10.96.0.0/12") String serviceSubnet,

        @Field(is = CIDR6, shown = "`fd01::/48` if `ipFamily` includes IPv6", like = "fd01::/48")
        String podSubnetIPv6,

        @Field(is = CIDR6, shown = "`fd02::/120` if `ipFamily` includes IPv6", like = "fd02::/120")
        String serviceSubnetIPv6,

        @Field(is = DOMAIN, or = "cluster.local") String serviceDomainName,
        @Field(is = NODE_PORT_RANGE, or = "30000-32767") String nodePortRange,

        @Field(or = "{canal: {}}", shown = "canal: {}", like = "{canal: {}}")
        Cni cni,

        KubeProxy kubeProxy,

        @Field(
                oneOf = {"IPv4", "IPv6", "IPv4+IPv6", "IPv6+IPv4"},
                or = "IPv4",
                like = "IPv4+IPv6")
        String ipFamily,

        @Field(in = NODE_MASK, or = "24") Integer nodeCIDRMaskSizeIPv4,
        @Field(in = NODE_MASK6, or = "64") Integer nodeCIDRMaskSizeIPv6,

        @Field(is = IP_ADDRESS, shown = "the cluster's DNS Service", like = "[10.96.0.53]")
        List<String> clusterDNS) {
    public static final String IPV4 = "IPv4";
    public static final String IPV6 = "IPv6";
    public static final String IPV4_IPV6 = "IPv4+IPv6";

    public ClusterNetwork {
        clusterDNS = List.copyOf(clusterDNS);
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

    /** Returns the pod subnets as Kubernetes lists them. */
    public String podSubnets() {
        return dualStack() ? podSubnet + "," + podSubnetIPv6 : podSubnet;
    }

    /** Whether a running cluster with these {@link #podSubnets} can be given this one's. Other pod networks keep their own pools. */
    public boolean growsFrom(String podSubnets) {
        return Cidr.grows(podSubnets, podSubnets()) && (cni.canal() != null || cni.flannel() != null);
    }
}
