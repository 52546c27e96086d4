package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/**
 * A node's IPv6 address must be in the manifest, because it cannot be detected reliably on a host with several
 * addresses.
 */
final class Ipv6AddressesGiven implements Rule {
    @Override
    public String sentence() {
        return "With `IPv4+IPv6`, every host requires `ipv6Addresses` unless the provider assigns them.";
    }

    @Override
    public List<String> fields() {
        return PlacedHost.fields("ipv6Addresses");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        boolean ours = cluster.cloudProvider().name().equals("none");
        if (!cluster.clusterNetwork().hasIpv6() || !ours) {
            return;
        }
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            boolean given =
                    !placed.host().ipv6Addresses().isEmpty() || findings.unreadWithin(placed.field("ipv6Addresses"));
            if (!given) {
                findings.problem(
                        placed.path(),
                        "ipv6Addresses is missing",
                        "A dual-stack cluster requires an IPv6 address for every host");
            }
        }
    }
}
