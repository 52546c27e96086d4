package dev.kubeone.manifests.rules;

import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeProxy;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Rules about the pod network, kube-proxy and DNS. */
final class PodNetworkRules {
    private static final String CNI = "clusterNetwork.cni";

    static final List<Rule> ALL = List.of(
            new Rule(
                    "ExactlyOneCni",
                    "`clusterNetwork.cni` must specify exactly one CNI plugin.",
                    List.of("clusterNetwork.cni"),
                    PodNetworkRules::exactlyOneCni),
            new Rule(
                    "KubeProxyModes",
                    "`clusterNetwork.kubeProxy` accepts only one of `ipvs`, `iptables` and `nftables`. `ipvs` is "
                            + "deprecated as of Kubernetes 1.35 (warning).",
                    List.of(
                            "clusterNetwork.kubeProxy.ipvs",
                            "clusterNetwork.kubeProxy.iptables",
                            "clusterNetwork.kubeProxy.nftables"),
                    PodNetworkRules::kubeProxyModes),
            new Rule(
                    "NoWeaveNet",
                    "`clusterNetwork.cni.weaveNet` is no longer supported.",
                    List.of("clusterNetwork.cni.weaveNet"),
                    PodNetworkRules::noWeaveNet),
            new Rule(
                    "LocalRedirectAlone",
                    "Cilium's `enableLocalRedirectPolicy` cannot be used with `features.nodeLocalDNS`.",
                    List.of("clusterNetwork.cni.cilium.enableLocalRedirectPolicy", "features.nodeLocalDNS.deploy"),
                    PodNetworkRules::localRedirectAlone),
            new Rule(
                    "ReplacementWithoutKubeProxy",
                    "Cilium's `kubeProxyReplacement: strict` requires `kubeProxy.skipInstallation`.",
                    List.of(
                            "clusterNetwork.cni.cilium.kubeProxyReplacement",
                            "clusterNetwork.kubeProxy.skipInstallation"),
                    PodNetworkRules::replacementWithoutKubeProxy),
            new Rule(
                    "GatewayNeedsReplacement",
                    "Cilium's `enableGatewayAPI` requires `kubeProxyReplacement: strict`.",
                    List.of(
                            "clusterNetwork.cni.cilium.enableGatewayAPI",
                            "clusterNetwork.cni.cilium.kubeProxyReplacement"),
                    PodNetworkRules::gatewayNeedsReplacement),
            new Rule(
                    "RedirectNeedsReplacement",
                    "Cilium's `enableLocalRedirectPolicy` requires `kubeProxyReplacement: strict`.",
                    List.of(
                            "clusterNetwork.cni.cilium.enableLocalRedirectPolicy",
                            "clusterNetwork.cni.cilium.kubeProxyReplacement"),
                    PodNetworkRules::redirectNeedsReplacement),
            new Rule(
                    "OneSourceOfNameServers",
                    "`clusterNetwork.clusterDNS` excludes `features.nodeLocalDNS.deploy`.",
                    List.of("clusterNetwork.clusterDNS"),
                    PodNetworkRules::oneSourceOfNameServers));

    private PodNetworkRules() {}

    /** Nodes do not become Ready without a CNI plugin, so an ambiguous choice is an error. */
    private static void exactlyOneCni(KubeOneCluster cluster, Diagnostics diagnostics) {
        List<String> named = cluster.clusterNetwork().cni().named();
        if (named.isEmpty() && !diagnostics.unreadWithin(CNI)) {
            diagnostics.problem(
                    CNI,
                    "exactly one CNI plugin must be set",
                    "To deploy your own plugin as an addon, set external: {}");
        }
        for (String other : named.subList(Math.min(1, named.size()), named.size())) {
            diagnostics.problem(
                    CNI + "." + other, "cannot be combined with " + named.get(0), "Set only one CNI plugin");
        }
    }

    /** kube-proxy runs in exactly one mode. */
    private static void kubeProxyModes(KubeOneCluster cluster, Diagnostics diagnostics) {
        KubeProxy proxy = cluster.clusterNetwork().kubeProxy();
        if (Stream.of(proxy.ipvs(), proxy.iptables(), proxy.nftables())
                        .filter(Objects::nonNull)
                        .count()
                > 1) {
            diagnostics.problem(
                    "clusterNetwork.kubeProxy",
                    "ipvs, iptables and nftables are mutually exclusive",
                    "Set only one mode");
        }
        if (proxy.ipvs() != null && deprecated(cluster.versions().kubernetes())) {
            diagnostics.warning(
                    "clusterNetwork.kubeProxy.ipvs",
                    "this mode is deprecated as of Kubernetes 1.35 and will be removed in 1.43; use nftables instead");
        }
    }

    private static boolean deprecated(String version) {
        return KubernetesVersion.parse(version)
                .filter(parsed -> parsed.minor() >= 35)
                .isPresent();
    }

    /** Weave Net has been unmaintained since 2024, and its last release does not work with current Kubernetes versions. */
    private static void noWeaveNet(KubeOneCluster cluster, Diagnostics diagnostics) {
        if (cluster.clusterNetwork().cni().weaveNet() != null) {
            diagnostics.problem(
                    "clusterNetwork.cni.weaveNet",
                    "Weave Net is no longer maintained and cannot be installed",
                    "Use cilium or canal, or set external: {} and deploy your own CNI plugin");
        }
    }

    /** Both DNS caches would listen on the same address. */
    private static void localRedirectAlone(KubeOneCluster cluster, Diagnostics diagnostics) {
        Cni.Cilium cilium = cluster.clusterNetwork().cni().cilium();
        boolean redirect = cilium != null && cilium.enableLocalRedirectPolicy();
        if (redirect && cluster.features().nodeLocalDNS().deploy()) {
            diagnostics.problem(
                    "clusterNetwork.cni.cilium.enableLocalRedirectPolicy",
                    "deploys a DNS cache that conflicts with features.nodeLocalDNS",
                    "Set features: {nodeLocalDNS: {deploy: false}}");
        }
    }

    /** Cilium and kube-proxy would both handle the same Service traffic. */
    private static void replacementWithoutKubeProxy(KubeOneCluster cluster, Diagnostics diagnostics) {
        Cni.Cilium cilium = cluster.clusterNetwork().cni().cilium();
        boolean replaces = cilium != null && cilium.replacesKubeProxy();
        if (replaces && !cluster.clusterNetwork().kubeProxy().skipInstallation()) {
            diagnostics.problem(
                    "clusterNetwork.cni.cilium.kubeProxyReplacement",
                    "replaces kube-proxy, but kube-proxy is enabled",
                    "Set kubeProxy: {skipInstallation: true}");
        }
    }

    /** Cilium's Gateway API support depends on its kube-proxy replacement. */
    private static void gatewayNeedsReplacement(KubeOneCluster cluster, Diagnostics diagnostics) {
        Cni.Cilium cilium = cluster.clusterNetwork().cni().cilium();
        if (cilium != null && cilium.enableGatewayAPI() && !cilium.replacesKubeProxy()) {
            diagnostics.problem(
                    "clusterNetwork.cni.cilium.enableGatewayAPI",
                    "requires kubeProxyReplacement: strict",
                    "Set it together with kubeProxy.skipInstallation");
        }
    }

    /** Cilium's local redirect policies depend on its kube-proxy replacement. */
    private static void redirectNeedsReplacement(KubeOneCluster cluster, Diagnostics diagnostics) {
        Cni.Cilium cilium = cluster.clusterNetwork().cni().cilium();
        if (cilium != null && cilium.enableLocalRedirectPolicy() && !cilium.replacesKubeProxy()) {
            diagnostics.problem(
                    "clusterNetwork.cni.cilium.enableLocalRedirectPolicy",
                    "requires kubeProxyReplacement: strict",
                    "Set it together with kubeProxy.skipInstallation");
        }
    }

    /** Pods with other name servers would bypass the node-local cache. */
    private static void oneSourceOfNameServers(KubeOneCluster cluster, Diagnostics diagnostics) {
        if (!cluster.clusterNetwork().clusterDNS().isEmpty()
                && cluster.features().nodeLocalDNS().deploy()) {
            diagnostics.problem(
                    "clusterNetwork.clusterDNS",
                    "cannot be combined with the node-local DNS cache",
                    "Set features.nodeLocalDNS.deploy to false");
        }
    }
}
