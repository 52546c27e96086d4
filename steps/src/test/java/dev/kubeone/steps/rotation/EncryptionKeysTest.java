package dev.kubeone.steps.rotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.render.Yaml;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncryptionKeysTest {
    private static final String AESCBC = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
            - providers:
              - aescbc: {keys: [{name: first, secret: b2xkLWtleQ==}]}
              - identity: {}
              resources: [secrets]
            """;

    @Test
    void theNewKeyFirstDecryptsAndThenEncrypts() {
        var secrets = EncryptionKeys.rotated(AESCBC);

        var trusted = Yaml.read(secrets.get(EncryptionKeys.TRUSTED).reveal()).at("/resources/0/providers");
        var switched = Yaml.read(secrets.get(EncryptionKeys.SWITCHED).reveal()).at("/resources/0/providers");
        assertThat(trusted.valueStream().map(each -> each.fieldNames().next()))
                .containsExactly("aescbc", "secretbox", "identity");
        assertThat(switched.valueStream()).containsExactly(trusted.get(1), trusted.get(0), trusted.get(2));
        var key = switched.at("/0/secretbox/keys/0");
        assertThat(Base64.getDecoder().decode(key.path("secret").asText())).hasSize(32);
        assertThat(secrets.get(EncryptionKeys.NEW_KEY).reveal())
                .isEqualTo(key.path("name").asText() + " " + key.path("secret").asText());
        assertThat(secrets.get(EncryptionKeys.OLD_PREFIX).reveal()).isEqualTo("k8s:enc:aescbc:v1:first:");
    }

    @ParameterizedTest
    @CsvSource({
        "'[secrets]','[secrets, configmaps]',exactly the resource secrets",
        "aescbc,kms,one of the providers",
        "}]},,not valid YAML"
    })
    void otherConfigurationsAreRefusedWithoutQuotingThem(String part, String replacement, String why) {
        assertThatThrownBy(() -> EncryptionKeys.rotated(AESCBC.replace(part, replacement == null ? "" : replacement)))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining(why)
                .hasMessageNotContaining("b2xk")
                .hasNoCause();
    }
}
