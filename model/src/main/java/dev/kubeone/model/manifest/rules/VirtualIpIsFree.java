package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.model.schema.Findings;
import java.util.List;
import java.util.stream.Stream;

/** The built-in endpoint needs an address and a port that nothing else in the manifest uses. */
final class VirtualIpIsFree implements Rule {
    private static final String ADDRESS = "apiEndpoint.virtualIP";
    private static final String PORT = "apiEndpoint.port";

    @Override
    public String sentence() {
        return "`apiEndpoint.virtualIP` must not be the address of a host or be in the pod or service subnet, and its port"
                + " must not be one that Kubernetes components use.";
    }

    @Override
    public List<String> fields() {
        return List.of(ADDRESS, PORT);
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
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
                .ifPresent(use -> findings.problem(
                        ADDRESS,
                        endpoint.virtualIP() + " " + use,
                        "Choose an unused address in the subnet of the control planes"));
        if (NodePortRangeConflict.TAKEN.contains(endpoint.port())) {
            findings.problem(
                    PORT,
                    "haproxy cannot listen on port " + endpoint.port() + ", which Kubernetes uses on the same hosts",
                    "Remove the field to use " + ApiEndpoint.BUILT_IN_PORT);
        }
    }
}
