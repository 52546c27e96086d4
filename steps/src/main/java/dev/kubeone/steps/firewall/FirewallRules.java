package dev.kubeone.steps.firewall;

import static dev.kubeone.steps.firewall.FirewallCheck.FIREWALL;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.HostPolicy.Firewall;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.steps.plan.HostView;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an active firewall of a host must let in: the cluster's hosts, its pods, and everybody to an API server. Published
 * services need no rule: their packets go on to pods.
 */
public final class FirewallRules {
    /** What was let in, one rule a line; how it is done depends on the firewall. */
    public static final String PATH = "/var/lib/kubeone/firewall";

    private FirewallRules() {}

    /** One rule a line: "host ADDRESS", "pods NETWORK", "port NUMBER/tcp"; "" where no firewall is ours to open. */
    public static String of(KubeOneCluster manifest, HostView host) {
        if (manifest.hostPolicy().firewall() != Firewall.open
                || FIREWALL.of(host).active().isEmpty()) {
            return "";
        }
        var hosts = manifest.hosts().stream().flatMap(FirewallRules::addresses).map(address -> "host " + address);
        var network = manifest.clusterNetwork();
        var pods = Stream.of(network.podSubnet(), network.podSubnetIPv6())
                .filter(subnet -> !subnet.isEmpty())
                .map(subnet -> "pods " + subnet);
        var port = host.controlPlane() ? Stream.of("port 6443/tcp") : Stream.<String>of();
        return Stream.of(hosts, pods, port)
                .flatMap(rules -> rules)
                .distinct()
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static Stream<String> addresses(HostConfig host) {
        return Stream.concat(Stream.of(host.privateAddress(), host.publicAddress()), host.ipv6Addresses().stream())
                .filter(address -> IpAddress.parse(address).isPresent());
    }
}
