package dev.kubeone.model.manifest;

import dev.kubeone.model.network.Cidr;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A subnet from which pod or Service addresses are allocated.
 *
 * @param kind "pod network" or "service network"
 * @param field the field name under {@code clusterNetwork}
 * @param text the CIDR as written in the manifest
 */
public record ClusterSubnet(String kind, String field, String text, Cidr range) {

    /** Returns the cluster's subnets, omitting values that are not valid CIDRs. */
    public static List<ClusterSubnet> of(ClusterNetwork network) {
        return Stream.of(
                        subnet("pod network", "podSubnet", network.podSubnet()),
                        subnet("pod network", "podSubnetIPv6", network.podSubnetIPv6()),
                        subnet("service network", "serviceSubnet", network.serviceSubnet()),
                        subnet("service network", "serviceSubnetIPv6", network.serviceSubnetIPv6()))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns a display name such as "pod network 10.244.0.0/16". */
    public String name() {
        return kind + " " + text;
    }

    /** Returns whether this is a Service subnet rather than a pod subnet. */
    public boolean ofServices() {
        return field.startsWith("service");
    }

    private static Optional<ClusterSubnet> subnet(String kind, String field, String text) {
        return Cidr.parse(text).map(range -> new ClusterSubnet(kind, field, text, range));
    }
}
