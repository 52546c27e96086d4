package dev.kubeone.manifests.rules;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.DisplayValue;
import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.model.network.IpAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Rules about the API endpoint and node ports. */
final class EndpointRules {
    private static final String ADDRESS = "apiEndpoint.virtualIP";
    private static final String PORT = "apiEndpoint.port";
    /**
     * The ports of etcd, the API server (6443 on every host), the kubelet, kube-proxy, the controller manager and the
     * scheduler.
     */
    static final List<Integer> TAKEN = List.of(2379, 2380, 6443, 10249, 10250, 10256, 10257, 10259);

    static final List<Rule> ALL = List.of(
            new Rule(
                    "DistinctAlternativeNames",
                    "Entries in `apiEndpoint.alternativeNames` must be unique.",
                    List.of("apiEndpoint.alternativeNames"),
                    EndpointRules::distinctAlternativeNames),
            new Rule(
                    "VirtualIpIsFree",
                    "`apiEndpoint.virtualIP` must not be the address of a host or be in the pod or service subnet, and its port"
                            + " must not be one that Kubernetes components use.",
                    List.of(ADDRESS, PORT),
                    EndpointRules::virtualIpIsFree),
            new Rule(
                    "NodePortRangeConflict",
                    "`clusterNetwork.nodePortRange` must not include ports that Kubernetes components use.",
                    List.of("clusterNetwork.nodePortRange"),
                    EndpointRules::nodePortRangeConflict));

    private EndpointRules() {}

    /** A duplicate name in a certificate is most likely a mistake. */
    private static void distinctAlternativeNames(KubeOneCluster cluster, Diagnostics diagnostics) {
        Set<String> seen = new HashSet<>();
        List<String> names = cluster.apiEndpoint().alternativeNames();
        for (int i = 0; i < names.size(); i++) {
            if (!names.get(i).isEmpty() && !seen.add(names.get(i).toLowerCase(Locale.ROOT))) {
                diagnostics.problem(
                        "apiEndpoint.alternativeNames[" + i + "]",
                        DisplayValue.quoted(names.get(i)) + " is a duplicate",
                        "Remove one of them");
            }
        }
    }

    /** The built-in endpoint needs an address and a port that nothing else in the manifest uses. */
    private static void virtualIpIsFree(KubeOneCluster cluster, Diagnostics diagnostics) {
        var endpoint = cluster.apiEndpoint();
        var address = IpAddress.parse(endpoint.virtualIP());
        if (address.isEmpty()) {
            return;
        }
        var network = cluster.clusterNetwork();
        var hosts = cluster.hosts().stream()
                .filter(host ->
                        List.of(host.publicAddress(), host.privateAddress()).contains(endpoint.virtualIP()))
                .map(host -> "is the address of host " + host.displayName());
        var subnets = Stream.of(network.podSubnet(), network.serviceSubnet())
                .filter(subnet -> Cidr.parse(subnet)
                        .filter(cidr -> cidr.contains(address.get()))
                        .isPresent())
                .map(subnet -> "is in the cluster's subnet " + subnet);
        Stream.concat(hosts, subnets)
                .findFirst()
                .ifPresent(use -> diagnostics.problem(
                        ADDRESS,
                        endpoint.virtualIP() + " " + use,
                        "Choose an unused address in the subnet of the control planes"));
        if (TAKEN.contains(endpoint.port())) {
            diagnostics.problem(
                    PORT,
                    "haproxy cannot listen on port " + endpoint.port() + ", which Kubernetes uses on the same hosts",
                    "Remove the field to use " + ApiEndpoint.BUILT_IN_PORT);
        }
    }

    /** A NodePort Service must not be allocated a port that a cluster component listens on. */
    private static void nodePortRangeConflict(KubeOneCluster cluster, Diagnostics diagnostics) {
        String range = cluster.clusterNetwork().nodePortRange();
        int dash = range.indexOf('-');
        if (diagnostics.unread("clusterNetwork.nodePortRange") || dash < 0) {
            return;
        }
        int first = Integer.parseInt(range.substring(0, dash));
        int last = Integer.parseInt(range.substring(dash + 1));
        TAKEN.stream()
                .filter(port -> port >= first && port <= last)
                .findFirst()
                .ifPresent(port -> diagnostics.problem(
                        "clusterNetwork.nodePortRange",
                        range + " includes port " + port + ", which a Kubernetes component uses",
                        "The default is 30000-32767"));
    }
}
