package dev.kubeone.model.manifest.rules;

import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeProxy;
import dev.kubeone.model.schema.Findings;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** kube-proxy runs in exactly one mode. */
final class KubeProxyModes implements Rule {
    @Override
    public String sentence() {
        return "`clusterNetwork.kubeProxy` accepts only one of `ipvs`, `iptables` and `nftables`. `ipvs` is "
                + "deprecated as of Kubernetes 1.35 (warning).";
    }

    @Override
    public List<String> fields() {
        return List.of(
                "clusterNetwork.kubeProxy.ipvs",
                "clusterNetwork.kubeProxy.iptables",
                "clusterNetwork.kubeProxy.nftables");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        KubeProxy proxy = cluster.clusterNetwork().kubeProxy();
        if (Stream.of(proxy.ipvs(), proxy.iptables(), proxy.nftables())
                        .filter(Objects::nonNull)
                        .count()
                > 1) {
            findings.problem(
                    "clusterNetwork.kubeProxy",
                    "ipvs, iptables and nftables are mutually exclusive",
                    "Set only one mode");
        }
        if (proxy.ipvs() != null && deprecated(cluster.versions().kubernetes())) {
            findings.warning(
                    "clusterNetwork.kubeProxy.ipvs",
                    "this mode is deprecated as of Kubernetes 1.35 and will be removed in 1.43; use nftables instead");
        }
    }

    private static boolean deprecated(String version) {
        return KubernetesVersion.parse(version)
                .filter(parsed -> parsed.minor() >= 35)
                .isPresent();
    }
}
