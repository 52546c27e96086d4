package dev.kubeone.steps.cloud;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Filters the names and addresses that a cloud controller manager adds to a node. Anyone with the node's credentials
 * can also set them, so those of other nodes, the API server and the cluster networks are excluded.
 */
public record CloudAddresses(List<String> reserved) {

    /** @return the names, addresses, networks and domains (with a leading dot) that this host must not use */
    public static CloudAddresses of(ClusterView view, HostView host) {
        var manifest = view.manifest();
        var network = manifest.clusterNetwork();
        var others = manifest.hosts().stream()
                .filter(other -> !other.displayName().equals(host.config().displayName()))
                .flatMap(CloudAddresses::names);
        var cluster = Stream.of(
                manifest.apiEndpoint().host(),
                "." + network.serviceDomainName(),
                ".svc",
                "127.0.0.0/8",
                "::1/128",
                network.podSubnet(),
                network.podSubnetIPv6(),
                network.serviceSubnet(),
                network.serviceSubnetIPv6());
        return new CloudAddresses(Stream.of(others, cluster, manifest.apiEndpoint().alternativeNames().stream())
                .flatMap(names -> names)
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .toList());
    }

    private static Stream<String> names(HostConfig host) {
        return Stream.concat(
                Stream.of(host.displayName(), host.hostname(), host.publicAddress(), host.privateAddress()),
                host.ipv6Addresses().stream());
    }

    /** Returns the addresses that the node reports and may use in its serving certificate. */
    public Set<String> on(String node, List<NodeFacts> nodes) {
        var taken = nodes.stream()
                .filter(other -> !other.name().equals(node))
                .flatMap(other -> Stream.concat(Stream.of(other.name()), other.addresses().stream()))
                .collect(Collectors.toCollection(TreeSet::new));
        taken.addAll(reserved);
        return nodes.stream()
                .filter(own -> own.name().equals(node))
                .flatMap(own -> own.addresses().stream())
                .filter(name -> name.contains(".") || name.contains(":"))
                .filter(name -> taken.stream().noneMatch(other -> covers(other, name)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean covers(String reserved, String name) {
        var address = IpAddress.parse(name);
        if (address.isPresent()) {
            return address.equals(IpAddress.parse(reserved))
                    || Cidr.parse(reserved)
                            .filter(network -> network.contains(address.get()))
                            .isPresent();
        }
        return name.equalsIgnoreCase(reserved)
                || (reserved.startsWith(".")
                        && name.regionMatches(true, name.length() - reserved.length(), reserved, 0, reserved.length()));
    }
}
