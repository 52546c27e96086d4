package dev.kubeone.steps.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyringTest {
    private static final String A = "{aescbc: {keys: [{name: a, secret: YQ==}]}}";
    private static final String B = "{aescbc: {keys: [{name: b, secret: Yg==}]}}";
    private static final String PLAIN = "{identity: {}}";
    private static final String STORED = "k8s:enc:aescbc:v1:a:";

    private static Keyring ring(String resources, String... providers) {
        return Keyring.parse("resources: [{resources: [" + resources + "], providers: " + List.of(providers) + "}]")
                .orElseThrow();
    }

    @Test
    void aNewKeyIsReadableEverywhereBeforeItEncrypts() {
        assertThat(ring("secrets", A, B).unreadableBy(ring("secrets", A))).isEmpty();
        assertThat(ring("secrets", B, A).unreadableBy(ring("secrets", A, B))).isEmpty();
        assertThat(ring("secrets", B, A).unreadableBy(ring("secrets", A))).contains("secrets with the aescbc key b");
    }

    @Test
    void aKeyIsLostWithItsNameItsSecretOrItsResource() {
        var current = ring("secrets, configmaps", B, A);
        assertThat(current.loses(ring("secrets, configmaps", B), "secrets", STORED))
                .isTrue();
        assertThat(current.loses(ring("secrets, configmaps", B, A.replace("YQ", "Yw")), "secrets", STORED))
                .isTrue();
        assertThat(current.loses(ring("secrets", B, A), "configmaps", STORED)).isTrue();
        assertThat(current.loses(ring("secrets", B, A), "secrets", STORED)).isFalse();
        assertThat(current.loses(ring("'*.'", B, A), "configmaps", STORED)).isFalse();
    }

    @Test
    void aDirectoryWithAnotherNameMayContainAnyResource() {
        assertThat(ring("nodes", B, A).loses(ring("nodes", B), "minions", STORED))
                .isTrue();
        assertThat(ring("'*.*'", B, A).loses(ring("'*.*'", B), "deployments", STORED))
                .isTrue();
    }

    @Test
    void unencryptedValuesNeedTheIdentityProvider() {
        assertThat(ring("secrets", A, PLAIN).loses(ring("secrets", A), "secrets", ""))
                .isTrue();
        assertThat(ring("secrets", A, PLAIN).loses(ring("secrets", A), "pods", ""))
                .isFalse();
        assertThat(ring("'*.*'", A, PLAIN).loses(ring("'*.*'", A), "pods", "")).isTrue();
        assertThat(ring("'*.*'", A, PLAIN).loses(ring("'*.*'", A), "masterleases", ""))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "resources: []", "resources: [{resources: [secrets]}]"})
    void otherTextIsNotAConfiguration(String text) {
        assertThat(Keyring.parse(text)).isEmpty();
    }
}
