package dev.kubeone.model.components;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.manifest.Features.NodeLocalDns;
import dev.kubeone.model.manifest.KubeOneCluster;

/** The node-local DNS cache answers on the host, where a NetworkPolicy that allows queries to CoreDNS's pods does not reach. */
public final class DnsCache {
    public static final String COMPONENT = "nodelocaldns";

    private DnsCache() {}

    /** Whether the manifest leaves it to the cluster: one that has no cache gets none. */
    public static boolean isOnlyKept(KubeOneCluster manifest) {
        return manifest.features().nodeLocalDNS().equals(NodeLocalDns.UNSET)
                && WantedComponents.of(manifest).stream().anyMatch(Component::enforcesNetworkPolicies);
    }

    /** Includes a cache that KubeOne deployed. */
    public static boolean isDeployed(ApiFacts api) {
        return api.components().contains(COMPONENT)
                || api.adoptedImages().stream().anyMatch(image -> image.contains("k8s-dns-node-cache"));
    }

    public static KubeOneCluster without(KubeOneCluster manifest) {
        return manifest.with(manifest.features().toBuilder()
                .nodeLocalDNS(NodeLocalDns.of(false))
                .build());
    }
}
