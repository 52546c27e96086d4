package dev.kubeone.manifests.rules;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.DisplayValue;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.network.IpAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Rules about hosts and their SSH settings. */
final class HostRules {

    static final List<Rule> ALL = List.of(
            new Rule(
                    "AtLeastOneControlPlane",
                    "`controlPlane` must have either hosts or node sets, but not both.",
                    List.of("controlPlane.hosts", "controlPlane.nodeSets"),
                    HostRules::atLeastOneControlPlane),
            new Rule(
                    "OddControlPlanes",
                    "The number of control planes should be odd (warning).",
                    List.of("controlPlane.hosts"),
                    HostRules::oddControlPlanes),
            new Rule(
                    "AtMostOneLeader",
                    "`isLeader` can be set on at most one control plane, and not on workers.",
                    PlacedHost.fields("isLeader"),
                    HostRules::atMostOneLeader),
            new Rule(
                    "HostHasAddress",
                    "Every host requires a `publicAddress` or a `privateAddress`.",
                    PlacedHost.fields("publicAddress", "privateAddress"),
                    HostRules::hostHasAddress),
            new Rule(
                    "DistinctHosts",
                    "Hosts must not share a `publicAddress` (with the same `sshPort`), `privateAddress`, IPv6 "
                            + "address or `hostname`.",
                    PlacedHost.fields("publicAddress", "sshPort", "privateAddress", "ipv6Addresses", "hostname"),
                    HostRules::distinctHosts),
            new Rule(
                    "DependentFields",
                    "`sshPrivateKeyPassphrase` and `sshCertFile` require `sshPrivateKeyFile`. Bastion fields "
                            + "require `bastion`.",
                    PlacedHost.fields(
                            "sshPrivateKeyPassphrase",
                            "sshCertFile",
                            "sshPrivateKeyFile",
                            "bastion",
                            "bastionPrivateKeyFile",
                            "bastionHostPublicKey"),
                    HostRules::dependentFields));

    private HostRules() {}

    /** A cluster requires at least one control plane machine. */
    private static void atLeastOneControlPlane(KubeOneCluster cluster, Diagnostics diagnostics) {
        boolean hosts = !cluster.controlPlane().hosts().isEmpty();
        boolean sets = !cluster.controlPlane().nodeSets().isEmpty();
        if (!hosts && !sets && !diagnostics.unreadWithin("controlPlane")) {
            diagnostics.problem("controlPlane.hosts", "at least one control plane host is required", "");
        }
        if (hosts && sets) {
            diagnostics.problem(
                    "controlPlane.nodeSets",
                    "cannot be combined with controlPlane.hosts",
                    "Set either hosts or nodeSets");
        }
    }

    /** Warns about an even number of etcd members, which tolerates no more failures than one member fewer. */
    private static void oddControlPlanes(KubeOneCluster cluster, Diagnostics diagnostics) {
        int hosts = cluster.controlPlane().hosts().size();
        if (hosts > 0 && hosts % 2 == 0) {
            int survived = hosts / 2 - 1;
            diagnostics.warning(
                    "controlPlane.hosts",
                    hosts + " control planes tolerate the loss of " + survived + ", the same as " + (hosts - 1)
                            + "; use an odd number");
        }
    }

    /** The cluster is initialized on a single host, which must be a control plane. */
    private static void atMostOneLeader(KubeOneCluster cluster, Diagnostics diagnostics) {
        List<PlacedHost> leaders = PlacedHost.of(cluster).stream()
                .filter(placed -> placed.host().isLeader())
                .toList();
        List<PlacedHost> controlPlanes = leaders.stream()
                .filter(placed -> placed.path().startsWith("controlPlane"))
                .toList();
        for (PlacedHost leader : leaders) {
            if (!controlPlanes.contains(leader)) {
                diagnostics.problem(leader.field("isLeader"), "a worker cannot be the leader", "Remove the field");
            } else if (!leader.equals(controlPlanes.get(0))) {
                diagnostics.problem(
                        leader.field("isLeader"),
                        controlPlanes.get(0).path() + " is already the leader",
                        "Set isLeader on only one control plane");
            }
        }
    }

    /** A host needs at least one address. Each address defaults to the other. */
    private static void hostHasAddress(KubeOneCluster cluster, Diagnostics diagnostics) {
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            boolean addressed = !placed.host().publicAddress().isEmpty();
            boolean unread = diagnostics.unread(placed.field("publicAddress"))
                    || diagnostics.unread(placed.field("privateAddress"));
            if (!addressed && !unread) {
                diagnostics.problem(
                        placed.path(), "the host has no address", "Set publicAddress, privateAddress or both");
            }
        }
    }

    /**
     * Host addresses and names must be unique. Hosts can share a public address if their SSH ports differ, for example
     * behind a NAT router.
     */
    private static void distinctHosts(KubeOneCluster cluster, Diagnostics diagnostics) {
        List<PlacedHost> hosts = PlacedHost.of(cluster);
        Set<String> reported = new HashSet<>();
        unique(hosts, "hostname", host -> List.of(host.hostname()), new HashSet<>(), diagnostics);
        unique(hosts, "publicAddress", host -> List.of(dialled(host)), reported, diagnostics);
        // The private address may have been defaulted from the public one, in which case the duplicate is already
        // reported.
        unique(hosts, "privateAddress", host -> List.of(host.privateAddress()), reported, diagnostics);
        unique(hosts, "ipv6Addresses", HostConfig::ipv6Addresses, new HashSet<>(), diagnostics);
    }

    private static void unique(
            List<PlacedHost> hosts,
            String field,
            Function<HostConfig, List<String>> values,
            Set<String> reported,
            Diagnostics diagnostics) {
        Map<Object, String> owners = new HashMap<>();
        for (PlacedHost placed : hosts) {
            if (diagnostics.full()) {
                return;
            }
            for (String value : values.apply(placed.host())) {
                String owner = value.isEmpty() ? null : owners.putIfAbsent(same(value), placed.path());
                if (owner != null
                        && !diagnostics.unread(placed.field(field))
                        && reported.add(owner + " " + placed.path())) {
                    String message = owner + " has the same " + field + " " + DisplayValue.quoted(value);
                    diagnostics.problem(placed.field(field), message, "");
                }
            }
        }
    }

    private static String dialled(HostConfig host) {
        boolean standard = host.publicAddress().isEmpty() || host.sshPort() == 22;
        return standard ? host.publicAddress() : host.publicAddress() + " port " + host.sshPort();
    }

    /** Normalizes IP addresses, so that {@code ::1} equals {@code 0:0::1}. */
    private static Object same(String value) {
        return IpAddress.parse(value).<Object>map(address -> address).orElse(value);
    }

    /**
     * Rejects fields that have no effect without another field. No rule requires a key or an agent, because the agent is
     * the default.
     */
    private static void dependentFields(KubeOneCluster cluster, Diagnostics diagnostics) {
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            HostConfig host = placed.host();
            goesWith(
                    placed,
                    "sshPrivateKeyPassphrase",
                    host.sshPrivateKeyPassphrase(),
                    "sshPrivateKeyFile",
                    host.sshPrivateKeyFile(),
                    diagnostics);
            goesWith(
                    placed,
                    "sshCertFile",
                    host.sshCertFile(),
                    "sshPrivateKeyFile",
                    host.sshPrivateKeyFile(),
                    diagnostics);
            goesWith(
                    placed,
                    "bastionPrivateKeyFile",
                    host.bastionPrivateKeyFile(),
                    "bastion",
                    host.bastion(),
                    diagnostics);
            goesWith(
                    placed,
                    "bastionHostPublicKey",
                    host.bastionHostPublicKey(),
                    "bastion",
                    host.bastion(),
                    diagnostics);
        }
    }

    private static void goesWith(
            PlacedHost placed, String field, String value, String needed, String other, Diagnostics diagnostics) {
        if (!value.isEmpty() && other.isEmpty() && !diagnostics.unread(placed.field(needed))) {
            diagnostics.problem(
                    placed.field(field), "has no effect without " + needed, "Set " + needed + ", or remove this field");
        }
    }
}
