package dev.kubeone.steps.firewall;

import static dev.kubeone.steps.firewall.FirewallCheck.FIREWALL;

import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.HostPolicy.Firewall;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The traffic that an active host firewall must allow: from the cluster's hosts and pods, and from anywhere to the API
 * server. Exposed Services need no rule because their packets are forwarded to pods.
 */
public final class FirewallRules {
    /** The file that records the applied rules, one per line, in a firewall-independent format. */
    public static final String PATH = "/var/lib/kubeone/firewall";

    private FirewallRules() {}

    /**
     * Returns one rule per line ("host ADDRESS", "pods NETWORK", "port NUMBER/tcp"), or "" if no firewall is managed.
     */
    public static String of(ClusterView view, HostView host) {
        var manifest = view.manifest();
        if (manifest.hostPolicy().firewall() != Firewall.open
                || FIREWALL.of(host).active().isEmpty()) {
            return "";
        }
        var hosts = view.withLeavingHosts().hosts().stream().flatMap(FirewallRules::from);
        var network = manifest.clusterNetwork();
        var pods = Stream.of(network.podSubnet(), network.podSubnetIPv6())
                .filter(subnet -> !subnet.isEmpty())
                .map(subnet -> "pods " + subnet);
        var endpoint = manifest.apiEndpoint();
        var port = Stream.of(
                        ApiEndpoint.API_SERVER_PORT, endpoint.builtIn() ? endpoint.port() : ApiEndpoint.API_SERVER_PORT)
                .filter(any -> host.controlPlane())
                .map(number -> "port " + number + "/tcp");
        return Stream.of(hosts, pods, port)
                .flatMap(rules -> rules)
                .distinct()
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Returns the rules that allow the traffic from a host. */
    static Stream<String> from(HostConfig host) {
        return Stream.concat(Stream.of(host.privateAddress(), host.publicAddress()), host.ipv6Addresses().stream())
                .filter(address -> IpAddress.parse(address).isPresent())
                .distinct()
                .map(address -> "host " + address);
    }
}
