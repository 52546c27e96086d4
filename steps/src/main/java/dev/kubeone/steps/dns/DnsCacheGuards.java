package dev.kubeone.steps.dns;

import dev.kubeone.model.components.DnsCache;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.kubeadm.KubeletSettings;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.Optional;

/** Checks that the DNS cache can be added or removed. */
public final class DnsCacheGuards {
    private DnsCacheGuards() {}

    /** Keeps a DNS cache that the manifest has turned off for as long as pods would have no name server without it. */
    public static final class DnsCacheInUse implements Guard {
        private static final int NAMED = 20;

        /** Whether the component must not be removed yet. */
        public static boolean keeps(ClusterView view, String component) {
            return component.equals(DnsCache.COMPONENT) && !pods(view).isEmpty();
        }

        private static List<String> pods(ClusterView view) {
            return view.facts().hosts().stream()
                    .flatMap(host -> DnsCheck.DNS.of(host).cacheUsers().stream())
                    .sorted()
                    .toList();
        }

        @Override
        public List<String> warnings(ClusterView view) {
            var pods = pods(view);
            if (pods.isEmpty() || !view.facts().api().components().contains(DnsCache.COMPONENT)) {
                return List.of();
            }
            return List.of("the DNS cache is turned off, but stays while it is the name server of "
                    + String.join(", ", pods.subList(0, Math.min(NAMED, pods.size())))
                    + (pods.size() > NAMED ? " and " + (pods.size() - NAMED) + " more pods" : "")
                    + " → when the kubelets are configured, recreate these pods, then run kubeone-client apply again");
        }
    }

    /** Blocks adding the DNS cache to a cluster whose egress policies would then deny DNS. */
    public static final class DnsCacheAllowed implements Guard {
        private static final int NAMED = 10;

        /** Whether the guard needs the {@link EgressPolicies}. flannel enforces none; a user-managed network may. */
        public static boolean concerns(ClusterView view) {
            var manifest = view.manifest();
            return view.facts().api().reachable()
                    && manifest.features().nodeLocalDNS().deploy()
                    && !DnsCache.isOnlyKept(manifest)
                    && !DnsCache.isDeployed(view.facts().api())
                    && !manifest.clusterNetwork().cni().named().contains("flannel");
        }

        @Override
        public List<Blocker> blockers(ClusterView view) {
            return view.inspected(EgressPolicies.class).flatMap(policies -> blocker(view, policies)).stream()
                    .toList();
        }

        /** The cache also takes CoreDNS's address, except in IPVS mode. */
        private Optional<Blocker> blocker(ClusterView view, EgressPolicies policies) {
            var network = view.manifest().clusterNetwork();
            var address = Cidr.parse(network.serviceSubnet())
                    .filter(any -> network.kubeProxy().ipvs() == null)
                    .map(subnet -> subnet.ipv4At(10))
                    .orElse(KubeletSettings.LOCAL_DNS);
            return IpAddress.parse(address)
                    .map(policies::blocking)
                    .filter(names -> !names.isEmpty())
                    .map(names -> blocker(
                            "",
                            "the DNS cache would leave pods without DNS, because these NetworkPolicies allow queries only to pods: "
                                    + String.join(", ", names.subList(0, Math.min(NAMED, names.size())))
                                    + (names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : ""),
                            "set features.nodeLocalDNS.deploy: false, or let them allow UDP and TCP port 53 to the ipBlock "
                                    + address + "/32"));
        }
    }
}
