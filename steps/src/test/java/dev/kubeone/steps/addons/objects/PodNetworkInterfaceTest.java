package dev.kubeone.steps.addons.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.PackedAddons;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodNetworkInterfaceTest {
    private static final String PRIVATE = "--iface-regex=^10[.]114[.] --iface-regex=^$(NODE_ADDRESS)$";

    @ParameterizedTest
    @CsvSource({
        "hetzner: {networkID: net}," + PRIVATE,
        "digitalocean: {}," + PRIVATE,
        "hetzner: {},--iface=$(NODE_ADDRESS)",
        "aws: {},--iface=$(NODE_ADDRESS)"
    })
    void machinesWithTwoInterfacesUseThePrivateOne(String provider, String flags) {
        for (var plugin : List.of("flannel", "canal")) {
            var manifest =
                    ManifestReader.of("""
                    apiVersion: kubeone.k8c.io/v1beta2
                    kind: KubeOneCluster
                    name: demo
                    versions: {kubernetes: 1.34.4}
                    cloudProvider: {%s}
                    clusterNetwork: {cni: {%s: {}}}
                    controlPlane: {hosts: [{publicAddress: 192.0.2.11, privateAddress: 10.114.0.2}]}
                    """.formatted(provider, plugin)).read().manifest();

            assertThat(Example.COMPONENTS.of(manifest, PackedAddons.of(Map.of())).stream()
                            .flatMap(set -> set.objects().stream())
                            .flatMap(object -> object.tree().findValues("args").stream())
                            .flatMap(JsonNode::valueStream)
                            .map(JsonNode::asText)
                            .filter(flag -> flag.startsWith("--iface")))
                    .as(plugin)
                    .containsExactly(flags.split(" "));
        }
    }
}
