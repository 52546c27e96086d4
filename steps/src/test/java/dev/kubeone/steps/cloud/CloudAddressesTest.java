package dev.kubeone.steps.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.steps.Example;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Node addresses are untrusted: any client with a node's credentials can set them to arbitrary values. */
class CloudAddressesTest {
    private static NodeFacts node(String name, String... addresses) {
        return new NodeFacts(name, true, true, true, "1.34.4", List.of(addresses), Map.of(), Map.of(), List.of(), "");
    }

    @Test
    void acceptsProviderAddressesUnlessTheyPointElsewhere() {
        var view = Example.bareCluster();
        var cloud = CloudAddresses.of(view, view.controlPlanes().get(0));
        var nodes = List.of(
                node("cp-1", "198.51.100.7", "ip-192-0-2-11.ec2.internal", "cp-1"),
                node("cp-2", "192.0.2.12", "198.51.100.8"));

        assertThat(cloud.on("cp-1", nodes)).containsExactly("198.51.100.7", "ip-192-0-2-11.ec2.internal");
    }

    @Test
    void excludesEndpointOtherHostsAndClusterNetworks() {
        var view = Example.bareCluster();
        var cloud = CloudAddresses.of(view, view.controlPlanes().get(0));
        var claimed = node(
                "cp-1",
                "192.0.2.10",
                "demo.example.com",
                "10.96.0.1",
                "10.244.3.4",
                "127.0.0.1",
                "192.0.2.14",
                "198.51.100.8",
                "kubernetes",
                "kubernetes.default.svc",
                "metrics-server.kube-system.svc.cluster.local");

        assertThat(cloud.on("cp-1", List.of(claimed, node("cp-2", "198.51.100.8"))))
                .isEmpty();
    }
}
