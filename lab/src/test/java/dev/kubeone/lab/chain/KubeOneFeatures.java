package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.RestoredCluster;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.UUID;

/** Checks what {@link InstallWithKubeOne} has set up. */
final class KubeOneFeatures {
    private KubeOneFeatures() {}

    static void assertKept(Scenario scenario) {
        assertThat(scenario.kubectl("get configmap greeting -o jsonpath={.data.word}"))
                .isEqualTo("hello");
        var key = Base64.getEncoder()
                .encodeToString("/registry/secrets/default/before".getBytes(StandardCharsets.US_ASCII));
        for (var host : scenario.cluster.controlPlanes) {
            var server = "--server https://" + scenario.cluster.addressOf(host) + ":6443 ";
            var name = "audited-" + UUID.randomUUID();
            scenario.kubectl(server + "create configmap " + name);
            assertThat(scenario.hosts.soon(host, "grep -q " + name + " /var/log/kubernetes/audit.log"))
                    .as("audited on " + host)
                    .isTrue();
            assertThat(scenario.kubectl(server + "get secret before -o jsonpath={.data.word} | base64 -d"))
                    .isEqualTo(RestoredCluster.SECRET);
            var stored = scenario.data()
                    .etcd(host, "/v3/kv/range", "{\"key\": \"" + key + "\"}")
                    .json();
            assertThat(new String(
                            Base64.getDecoder().decode(stored.at("/kvs/0/value").asText()),
                            StandardCharsets.ISO_8859_1))
                    .startsWith("k8s:enc:");
        }
    }
}
