package dev.kubeone.manifests.reading;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SingleNodeTest {
    private static final String MANIFEST = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: prod
            versions: {kubernetes: 1.34.4}
            cloudProvider: {hetzner: {}, external: true}
            clusterNetwork: {podSubnet: 10.50.0.0/16}
            controlPlane:
              hosts: [{publicAddress: 192.0.2.11, sshPort: 22}]
            staticWorkers:
              hosts: [{publicAddress: 192.0.2.21}]
            """;

    @Test
    void replacesNameHostsAndProviderAndKeepsTheRest() {
        var cluster = SingleNode.withoutSsh(read(MANIFEST, "").manifest());

        assertThat(cluster.name()).isEqualTo("local");
        assertThat(cluster.hosts()).singleElement().satisfies(host -> {
            assertThat(host.privateAddress()).isEqualTo("192.0.2.5");
            assertThat(host.taints()).isEmpty();
            assertThat(host.local()).isTrue();
        });
        assertThat(cluster.apiEndpoint().host()).isEqualTo("192.0.2.5");
        assertThat(cluster.cloudProvider().name()).isEqualTo("none");
        assertThat(cluster.clusterNetwork().podSubnet()).isEqualTo("10.50.0.0/16");
    }

    @Test
    void validatesTheEndpointLikeAManifestField() {
        assertThat(read(MANIFEST, "api.example.com").manifest().apiEndpoint().host())
                .isEqualTo("api.example.com");
        assertThat(read(MANIFEST, "a b").problems())
                .extracting(ManifestProblem::path)
                .containsExactly("apiEndpoint.host");
    }

    @Test
    void aManifestCannotSelectTheWorkersMachine() {
        var result =
                ManifestReader.of(MANIFEST.replace("sshPort: 22", "sshPort: 0")).read();

        assertThat(result.good() && result.manifest().leader().local()).isFalse();
    }

    private static ReadResult read(String manifest, String endpoint) {
        return ManifestReader.of(manifest)
                .on(new SingleNode("192.0.2.5", endpoint))
                .read();
    }
}
