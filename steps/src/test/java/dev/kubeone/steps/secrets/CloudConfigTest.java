package dev.kubeone.steps.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.OperatorException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CloudConfigTest {
    private static final Map<String, String> CREDENTIALS = Map.of("ARM_CLIENT_ID", "id", "ARM_CLIENT_SECRET", "$1");

    private static String filled(String text) {
        return CloudConfig.of(new Secret(text), CREDENTIALS).reveal();
    }

    @Test
    void substitutesCredentials() {
        assertThat(filled("a: {{ .Credentials.ARM_CLIENT_ID }}, b: {{.Credentials.ARM_CLIENT_SECRET}}"))
                .isEqualTo("a: id, b: $1");
        assertThat(filled("{\"plain\": {}}")).isEqualTo("{\"plain\": {}}");
    }

    @Test
    void theNamesOfKubeonesControllersAreKnown() {
        assertThat(filled("{{ .Credentials.AZURE_CLIENT_ID }}")).isEqualTo("id");
    }

    @Test
    void reportsMissingCredential() {
        assertThatThrownBy(() -> filled("{{ .Credentials.OS_PASSWORD }}"))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("OS_PASSWORD");
    }
}
