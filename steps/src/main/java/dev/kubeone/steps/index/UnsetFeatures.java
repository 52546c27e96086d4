package dev.kubeone.steps.index;

import dev.kubeone.model.components.DnsCache;
import dev.kubeone.model.manifest.Features.EncryptionProviders;
import dev.kubeone.model.manifest.Features.NodeLocalDns;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.dns.DnsCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.restore.RestorePoint;

/** Decides the features whose default became safer: a new cluster gets that default, and an existing one keeps what it has. */
public final class UnsetFeatures {
    private UnsetFeatures() {}

    public static ClusterView settled(ClusterView view) {
        var features = view.manifest().features().toBuilder();
        var encryption = features.encryptionProviders();
        if (encryption.unset() && encrypts(view)) {
            features.encryptionProviders(EncryptionProviders.of(true, encryption.customEncryptionConfiguration()));
        }
        if (DnsCache.isOnlyKept(view.manifest()) && !hasDnsCache(view)) {
            features.nodeLocalDNS(NodeLocalDns.of(false));
        }
        return view.settling(features.build());
    }

    /** Kubelets depend on the cache only in IPVS mode. They show that also while the API is unavailable. */
    private static boolean hasDnsCache(ClusterView view) {
        return DnsCache.isDeployed(view.facts().api())
                || view.facts().hosts().stream()
                        .anyMatch(host -> DnsCheck.DNS.of(host).kubeletUsesCache());
    }

    private static boolean encrypts(ClusterView view) {
        var hosts = view.facts().hosts();
        var apiServers = hosts.stream()
                .map(host -> host.components().apiServerFlags())
                .filter(flags -> !flags.isEmpty())
                .toList();
        var rebuilt =
                RestorePoint.of(view).filter(any -> RestorePoint.inPlace(view).isEmpty());
        if (rebuilt.isPresent()) {
            return rebuilt.get().encrypted();
        }
        if (!apiServers.isEmpty()) {
            return apiServers.stream().anyMatch(flags -> flags.containsKey(Encryption.FLAG));
        }
        // A cluster that has lost the manifests of its API servers still has its key.
        return RestorePoint.inPlace(view).isEmpty()
                || hosts.stream()
                        .anyMatch(host -> !host.components().encryption().isEmpty());
    }
}
