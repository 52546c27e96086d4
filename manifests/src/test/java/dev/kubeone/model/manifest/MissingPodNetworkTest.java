package dev.kubeone.model.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MissingPodNetworkTest {
    @Test
    void reportsExternalNetworkWithoutProvider() {
        assertThat(warning("external")).get().asString().contains("Nodes remain NotReady");
        assertThat(warning("flannel")).isEmpty();
    }

    private static Optional<String> warning(String network) {
        var text = """
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: demo
                versions: {kubernetes: 1.34.4}
                cloudProvider: {none: {}}
                controlPlane: {hosts: [{publicAddress: 203.0.113.11}]}
                clusterNetwork: {cni: {%s: {}}}
                """.formatted(network);
        return MissingPodNetwork.warning(
                ManifestReader.of(text.getBytes(StandardCharsets.UTF_8)).read().manifest());
    }
}
