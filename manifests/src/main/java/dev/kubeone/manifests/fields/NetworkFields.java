package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.number;
import static dev.kubeone.manifests.fields.Kinds.text;
import static dev.kubeone.manifests.fields.Kinds.texts;

import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.Values;
import dev.kubeone.model.manifest.ClusterNetwork;
import dev.kubeone.model.manifest.ClusterNetworkBuilder;
import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.KubeProxy;
import java.util.List;
import java.util.Map;

/** Fields of {@link ClusterNetwork}. */
final class NetworkFields {
    static final Choice FAMILIES = new Choice(
            List.of(ClusterNetwork.IPV4, ClusterNetwork.IPV6, ClusterNetwork.IPV4_IPV6, ClusterNetwork.IPV6_IPV4));

    static final Field<String> SCHEDULER = Field.of(
                    "scheduler",
                    new Choice(List.of(
                            "rr", "wrr", "lc", "wlc", "lblc", "lblcr", "sh", "dh", "sed", "nq", "fo", "ovf", "mh")),
                    "IPVS scheduling algorithm.")
            .like("rr");
    static final Field<List<String>> EXCLUDE_CIDRS = texts(
                    "excludeCIDRs", TextCheck.ANY_CIDR, "CIDRs whose IPVS rules kube-proxy does not clean up.")
            .like("[10.0.0.0/8]");
    static final Field<Boolean> STRICT_ARP = flag("strictARP", "Respond to ARP requests for local addresses only.");
    static final Field<String> TCP_TIMEOUT = text("tcpTimeout", TextCheck.DURATION, "Timeout for idle TCP connections.")
            .like("15m");
    static final Field<String> TCP_FIN_TIMEOUT = text(
                    "tcpFinTimeout", TextCheck.DURATION, "Timeout for TCP connections after a FIN.")
            .like("2m");
    static final Field<String> UDP_TIMEOUT =
            text("udpTimeout", TextCheck.DURATION, "Timeout for UDP packets.").like("5m");
    static final Shape<KubeProxy.Ipvs> IPVS = Kinds.shape(
            "ipvs",
            v -> new KubeProxy.Ipvs(
                    v.get(SCHEDULER),
                    v.get(EXCLUDE_CIDRS),
                    v.get(STRICT_ARP),
                    v.get(TCP_TIMEOUT),
                    v.get(TCP_FIN_TIMEOUT),
                    v.get(UDP_TIMEOUT)),
            SCHEDULER,
            EXCLUDE_CIDRS,
            STRICT_ARP,
            TCP_TIMEOUT,
            TCP_FIN_TIMEOUT,
            UDP_TIMEOUT);

    static final Field<Boolean> SKIP_INSTALLATION =
            flag("skipInstallation", "Do not install kube-proxy, because the CNI plugin replaces it.");
    static final Field<KubeProxy.Ipvs> IPVS_FIELD =
            Field.of("ipvs", IPVS, "Run kube-proxy in IPVS mode.").orNull();
    static final Field<KubeProxy.IpTables> IPTABLES = Field.of(
                    "iptables",
                    Kinds.shape("iptables", v -> new KubeProxy.IpTables()),
                    "Run kube-proxy in iptables mode. This is the default mode.")
            .orNull()
            .like("{}");
    static final Field<KubeProxy.NfTables> NFTABLES = Field.of(
                    "nftables",
                    Kinds.shape("nftables", v -> new KubeProxy.NfTables()),
                    "Run kube-proxy in nftables mode. Requires Linux 5.13 or later.")
            .orNull()
            .like("{}");
    static final Field<Map<String, Object>> PROXY_EXTRA = Field.of(
                    "extraConfig", Kinds.FREE, "Other fields of the KubeProxyConfiguration.")
            .like("{metricsBindAddress: \"0.0.0.0:10249\"}");
    static final Shape<KubeProxy> KUBE_PROXY = Kinds.shape(
            "kube-proxy",
            v -> new KubeProxy(
                    v.get(SKIP_INSTALLATION), v.get(IPVS_FIELD), v.get(IPTABLES), v.get(NFTABLES), v.get(PROXY_EXTRA)),
            SKIP_INSTALLATION,
            IPVS_FIELD,
            IPTABLES,
            NFTABLES,
            PROXY_EXTRA);

    static final Field<String> POD_SUBNET =
            text("podSubnet", TextCheck.CIDR, "IPv4 CIDR for pods.").or("10.244.0.0/16");
    static final Field<String> SERVICE_SUBNET =
            text("serviceSubnet", TextCheck.CIDR, "IPv4 CIDR for Services.").or("10.96.0.0/12");
    static final Field<String> SERVICE_DOMAIN_NAME = text(
                    "serviceDomainName", TextCheck.DOMAIN, "DNS domain for Services.")
            .or("cluster.local");
    static final Field<String> NODE_PORT_RANGE = text(
                    "nodePortRange", TextCheck.NODE_PORT_RANGE, "Port range for Services of type NodePort.")
            .or("30000-32767");
    static final Field<String> POD_SUBNET6 = text("podSubnetIPv6", TextCheck.CIDR6, "IPv6 CIDR for pods.")
            .orDerived("`fd01::/48` if `ipFamily` includes IPv6")
            .like("fd01::/48");
    static final Field<String> SERVICE_SUBNET6 = text("serviceSubnetIPv6", TextCheck.CIDR6, "IPv6 CIDR for Services.")
            .orDerived("`fd02::/120` if `ipFamily` includes IPv6")
            .like("fd02::/120");
    static final Field<Cni> CNI_FIELD = Field.of(
                    "cni", CniFields.SHAPE, "CNI plugin. If the field is present, exactly one plugin must be set.")
            .or(new Cni(new Cni.Canal(null), null, null, null, null), "canal: {}")
            .like("{canal: {}}");
    static final Field<KubeProxy> KUBE_PROXY_FIELD = Field.of("kubeProxy", KUBE_PROXY, "kube-proxy settings.");
    static final Field<String> IP_FAMILY = Field.of(
                    "ipFamily", FAMILIES, "IP families of pods and Services. The first one is the primary family.")
            .or(ClusterNetwork.IPV4)
            .like(ClusterNetwork.IPV4_IPV6);
    static final Field<Integer> NODE_MASK = number(
                    "nodeCIDRMaskSizeIPv4", NumberCheck.NODE_MASK, "Prefix length of each node's IPv4 pod CIDR.")
            .or(24);
    static final Field<Integer> NODE_MASK6 = number(
                    "nodeCIDRMaskSizeIPv6", NumberCheck.NODE_MASK6, "Prefix length of each node's IPv6 pod CIDR.")
            .or(64);
    static final Field<List<String>> CLUSTER_DNS = texts(
                    "clusterDNS", TextCheck.IP_ADDRESS, "Name servers that kubelets give to pods.")
            .orDerived("the cluster's DNS Service")
            .like("[10.96.0.53]");
    static final Shape<ClusterNetwork> SHAPE = Kinds.shape(
            "cluster network",
            NetworkFields::network,
            POD_SUBNET,
            SERVICE_SUBNET,
            POD_SUBNET6,
            SERVICE_SUBNET6,
            SERVICE_DOMAIN_NAME,
            NODE_PORT_RANGE,
            CNI_FIELD,
            KUBE_PROXY_FIELD,
            IP_FAMILY,
            NODE_MASK,
            NODE_MASK6,
            CLUSTER_DNS);

    private NetworkFields() {}

    private static ClusterNetwork network(Values v) {
        boolean ipv6 = v.get(IP_FAMILY).contains(ClusterNetwork.IPV6);
        return ClusterNetworkBuilder.builder()
                .podSubnet(v.get(POD_SUBNET))
                .serviceSubnet(v.get(SERVICE_SUBNET))
                .podSubnetIPv6(ipv6 && v.get(POD_SUBNET6).isEmpty() ? "fd01::/48" : v.get(POD_SUBNET6))
                .serviceSubnetIPv6(ipv6 && v.get(SERVICE_SUBNET6).isEmpty() ? "fd02::/120" : v.get(SERVICE_SUBNET6))
                .serviceDomainName(v.get(SERVICE_DOMAIN_NAME))
                .nodePortRange(v.get(NODE_PORT_RANGE))
                .cni(v.get(CNI_FIELD))
                .kubeProxy(v.get(KUBE_PROXY_FIELD))
                .ipFamily(v.get(IP_FAMILY))
                .nodeCIDRMaskSizeIPv4(v.get(NODE_MASK))
                .nodeCIDRMaskSizeIPv6(v.get(NODE_MASK6))
                .clusterDNS(v.get(CLUSTER_DNS))
                .build();
    }
}
