package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Stream;

/** A key in the user's own configuration is removed only when no Secret needs it. */
final class ReplaceOwnEncryptionKey extends Scenario {
    private static final String KEYS = "cat " + PKI + "kubeone/encryption.yaml";

    @Override
    void run() {
        cluster.change(keys("b"));
        assertParks("writes secrets with the secretbox key a");
        cluster.change(keys("b", "a"));
        apply();
        cluster.change(keys("b"));
        assertParks("etcd still stores secrets with the secretbox key a");
        assertThat(lab.history(cluster.name()) + lab.workerOutput()).doesNotContain(secret("a"), secret("b"));
        cluster.change(keys("b", "a"));
    }

    private void assertParks(String why) {
        var before = onFirst(KEYS);
        assertThat(client("apply", "-y").mustExit(PARKED).output()).contains(why);
        assertThat(onFirst(KEYS)).isEqualTo(before);
        cancel();
    }

    static String keys(String... names) {
        return """
                features:
                  encryptionProviders:
                    enable: true
                    customEncryptionConfiguration: |
                      apiVersion: apiserver.config.k8s.io/v1
                      kind: EncryptionConfiguration
                      resources: [{resources: [secrets], providers: [{secretbox: {keys: %s}}, {identity: {}}]}]
                """.formatted(Stream.of(names)
                .map(name -> "{name: " + name + ", secret: " + secret(name) + "}")
                .toList());
    }

    private static String secret(String name) {
        return Base64.getEncoder().encodeToString(name.repeat(32).getBytes(StandardCharsets.US_ASCII));
    }
}
