package dev.kubeone.model.facts;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds nodes whose hosts were removed from the manifest. Nodes of MachineDeployments are excluded. */
public record UnlistedNodes(KubeOneCluster manifest, ClusterFacts facts) {
    /**
     * The node annotation that stores the pinned host key, so that it is available after the host is removed from the
     * manifest.
     */
    public static final String SSH_HOST_KEY = "kubeone.io/ssh-host-key";

    /** Returns the nodes that match no host by name or address. */
    public List<NodeFacts> nodes() {
        return facts.api().nodes().stream()
                .filter(node -> !machine(node))
                .filter(node -> !listed(node))
                .toList();
    }

    /** Whether the node belongs to a host in the manifest. */
    public boolean listed(NodeFacts node) {
        return manifest.hosts().stream().anyMatch(host -> belongs(host, node));
    }

    public boolean hasNode(HostConfig host) {
        return facts.api().nodes().stream().anyMatch(node -> belongs(host, node));
    }

    /** Returns a host that cannot be matched to a node because it is unreachable and has no configured hostname. */
    public Optional<String> unknownHost() {
        return manifest.hosts().stream()
                .filter(host -> host.hostname().isEmpty())
                .filter(host -> facts.host(host.displayName())
                        .filter(HostFacts::reachable)
                        .isEmpty())
                .filter(host -> !hasNode(host))
                .map(HostConfig::displayName)
                .findFirst();
    }

    /**
     * Returns connection settings for the unlisted nodes: those of an earlier manifest, or else each node's first address
     * with the other settings of the first manifest host in the same role. Empty if there is an {@link #unknownHost()},
     * whose node would be mistaken for an unlisted one.
     */
    public List<HostConfig> hosts() {
        return unknownHost().isPresent()
                ? List.of()
                : nodes().stream().map(this::host).flatMap(Optional::stream).toList();
    }

    private Optional<HostConfig> host(NodeFacts node) {
        return facts.former().hosts().stream()
                .filter(host -> isAt(host, node))
                .findFirst()
                .map(host -> host.at(node.name(), host.publicAddress(), host.sshHostPublicKey()).toBuilder()
                        .privateAddress(host.privateAddress())
                        .ipv6Addresses(host.ipv6Addresses())
                        .build())
                .or(() -> assumed(node));
    }

    private Optional<HostConfig> assumed(NodeFacts node) {
        var alike = node.controlPlane()
                ? manifest.controlPlane().hosts().stream()
                : Stream.concat(manifest.staticWorkers().hosts().stream(), manifest.controlPlane().hosts().stream());
        return node.addresses().isEmpty()
                ? Optional.empty()
                : alike.findFirst()
                        .map(host -> host.at(
                                node.name(),
                                node.addresses().get(0),
                                node.annotations().getOrDefault(SSH_HOST_KEY, "")));
    }

    private boolean belongs(HostConfig host, NodeFacts node) {
        return node.name().equals(nodeName(host)) || isAt(host, node);
    }

    private static boolean isAt(HostConfig host, NodeFacts node) {
        return node.addresses().contains(host.publicAddress())
                || (!host.privateAddress().isEmpty() && node.addresses().contains(host.privateAddress()));
    }

    private String nodeName(HostConfig host) {
        var name = host.hostname().isEmpty()
                ? facts.host(host.displayName())
                        .filter(HostFacts::reachable)
                        .map(seen -> DefaultNodeName.of(manifest.cloudProvider(), seen, facts.api()))
                        .orElse("")
                : host.hostname();
        return name.toLowerCase(Locale.ROOT);
    }

    /** Nodes of MachineDeployments are created and deleted independently of the manifest. */
    private static boolean machine(NodeFacts node) {
        return node.annotations().containsKey("cluster.k8s.io/machine")
                || node.annotations().containsKey("cluster.x-k8s.io/machine")
                || node.labels().containsKey("machine-controller/owned-by");
    }
}
