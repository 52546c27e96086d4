package dev.kubeone.manifests.reading;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.Trees;
import dev.kubeone.manifests.schema.YamlTree;
import dev.kubeone.model.manifest.ControlPlane;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.network.IpAddress;
import java.util.List;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Turns a manifest into that of the cluster {@code local}, whose only node is the machine that the command runs on.
 *
 * @param address the machine's IP address
 * @param apiEndpoint replaces the manifest's endpoint host, unless it is ""
 */
public record SingleNode(String address, String apiEndpoint) {
    private static final List<String> REMOVED = List.of("staticWorkers", "dynamicWorkers");
    private static final String REPLACED = """
            name: local
            cloudProvider: {none: {}}
            machineController: {deploy: false}
            operatingSystemManager: {deploy: false}
            controlPlane: {hosts: [{publicAddress: "%s", taints: []}]}
            """;

    public SingleNode {
        if (IpAddress.parse(address).isEmpty()) {
            throw new IllegalArgumentException("not an IP address: " + address);
        }
    }

    Node over(Node manifest) {
        var root = manifest;
        for (var key : REMOVED) {
            root = Trees.without(root, key);
        }
        var own = YamlTree.parse(REPLACED.formatted(address), new Diagnostics()).orElseThrow();
        for (var key : Trees.keys(own)) {
            root = Trees.put(
                    root,
                    List.of(key.getValue()),
                    Trees.get(own, key.getValue()).orElseThrow());
        }
        return apiEndpoint.isEmpty()
                ? root
                : Trees.put(root, List.of("apiEndpoint", "host"), Trees.text(apiEndpoint, manifest.getStartMark()));
    }

    /** Marks the node as the worker's own machine. This follows validation, which rejects the mark in any manifest. */
    public static KubeOneCluster withoutSsh(KubeOneCluster cluster) {
        var host = cluster.leader().toBuilder().sshPort(0).sshAgentSocket("").build();
        return cluster.toBuilder()
                .controlPlane(new ControlPlane(List.of(host), List.of()))
                .build();
    }
}
