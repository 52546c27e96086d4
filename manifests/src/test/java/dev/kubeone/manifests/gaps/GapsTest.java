package dev.kubeone.manifests.gaps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.golden.ReadingCases;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.reading.ReadResult;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GapsTest {
    private static final String LEAST = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: demo
            versions: {kubernetes: 1.34.4}
            cloudProvider: {none: {}}
            clusterNetwork: {cni: {external: {}}}
            controlPlane: {hosts: [{publicAddress: 203.0.113.11}]}
            """;

    private static List<String> asked(String text) {
        ReadResult reading = ManifestReader.of(text).read();
        assertThat(reading.problems()).isEmpty();
        return paths(reading.manifest());
    }

    private static List<String> paths(KubeOneCluster cluster) {
        return Gaps.askedBy(cluster).stream().map(Gap::path).toList();
    }

    @Test
    void supportedManifestsHaveNoGaps() {
        assertThat(asked(LEAST)).isEmpty();
        for (String example : List.of("kubeone-minimal.yaml", "kubeone-ha.yaml", "kubeone-airgap.yaml")) {
            assertThat(paths(ReadingCases.read(Path.of("../docs/examples", example))
                            .manifest()))
                    .as(example)
                    .isEmpty();
        }
    }

    @Test
    void findsGapsInBlocksListsAndMaps() {
        assertThat(asked(LEAST + "features: {dynamicAuditLog: {enable: false}, coreDNS: {replicas: 3}}\n"))
                .isEmpty();
        String made = LEAST.replace("none: {}", "hetzner: {networkID: net, controlPlane: {loadBalancer: {name: api}}}")
                .replace("hosts: [{publicAddress: 203.0.113.11}]", "nodeSets: [{name: cp, replicas: 3}]");
        assertThat(asked(made))
                .containsExactlyInAnyOrder("controlPlane.nodeSets[]", "cloudProvider.hetzner.controlPlane");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            azure        | name: api, resourceGroup: demo, location: westeurope, sku: Standard, publicIPName: api-ip
            digitalocean | id: lb-1, name: api, region: fra1, sizeUnit: 2
            gce          | projectID: demo, region: europe-west3, network: demo, name: api, allowedSourceRanges: [192.0.2.0/24]
            """)
    void theLoadBalancerOfNodeSetsIsReadAndReported(String provider, String fields) {
        var block = provider + ": {controlPlane: {loadBalancer: {" + fields + "}}}, cloudConfig: 'env:CLOUD'";
        var text = LEAST.replace("none: {}", block)
                .replace("hosts: [{publicAddress: 203.0.113.11}]", "nodeSets: [{name: cp, replicas: 3}]");

        for (var version : List.of("v1beta2", "v1beta3")) {
            assertThat(asked(text.replace("v1beta2", version)))
                    .containsExactly("controlPlane.nodeSets[]", "cloudProvider." + provider + ".controlPlane");
        }
    }

    /** The digests of stored manifests depend on this form. */
    @ParameterizedTest
    @ValueSource(strings = {"azure", "digitalocean", "gce"})
    void aProviderWithoutALoadBalancerIsStoredAsAnEmptyBlock(String provider) throws IOException {
        var text = LEAST.replace("none: {}", provider + ": {}, cloudConfig: 'env:CLOUD'");
        var manifest = ManifestReader.of(text).read().manifest();

        var stored = Json.MAPPER.writeValueAsString(manifest);

        assertThat(asked(text)).isEmpty();
        assertThat(stored).contains("\"" + provider + "\":{}");
        assertThat(Json.MAPPER.readValue(stored, KubeOneCluster.class)).isEqualTo(manifest);
    }

    @Test
    void aProviderMeansItsControllersToo() {
        assertThat(asked(LEAST.replace("none", "aws"))).isEmpty();
    }

    @Test
    void disabledFeatureIsNotAGap() {
        assertThat(asked(LEAST + "features: {nodeLocalDNS: {deploy: false}, encryptionProviders: {enable: false}}\n"))
                .isEmpty();
    }
}
