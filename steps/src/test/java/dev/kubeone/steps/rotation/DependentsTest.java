package dev.kubeone.steps.rotation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.kubernetes.CredentialUsers;
import dev.kubeone.steps.kubernetes.CredentialUsers.TokenPod;
import dev.kubeone.steps.rotation.Dependents.Before;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DependentsTest {
    private static final Instant PUBLISHED = Instant.parse("2026-01-01T12:00:00Z");
    private static final Instant EARLIER = PUBLISHED.minusSeconds(1);
    private static final Duration HOUR = Duration.ofHours(1);

    private final CredentialUsers cluster = new CredentialUsers() {
        @Override
        public List<TokenPod> pods() {
            return List.of(
                    new TokenPod("shop", "web-1", "Deployment/web", "w-1", EARLIER, HOUR),
                    new TokenPod("shop", "web-2", "Deployment/web", "machine-1", EARLIER, HOUR),
                    new TokenPod("shop", "debug", "", "w-1", EARLIER, HOUR),
                    new TokenPod("shop", "new-1", "Deployment/new", "machine-1", PUBLISHED, HOUR));
        }

        @Override
        public Map<String, String> tokenSecrets() {
            return Map.of("ci/old", "other", "ci/new", "key");
        }

        @Override
        public Map<String, Instant> nodes() {
            return Map.of("w-1", EARLIER, "machine-1", EARLIER, "machine-2", PUBLISHED);
        }

        @Override
        public Map<String, String> caBundles() {
            return Map.of("APIService a", "-----BEGIN CERTIFICATE-----\r\nT0xE\r\nQ0E=\r\n", "APIService b", "");
        }

        @Override
        public void restart(String namespace, String workload, Instant at) {
            throw new AssertionError("a check must not restart " + workload);
        }
    };

    @Test
    void aSwitchWaitsForPodsAndNodesThatPredateTheBundle() {
        assertThat(names(Before.CA_SWITCH, Duration.ZERO, false))
                .isEqualTo("Deployment shop/web, Node machine-1, Pod shop/debug");
        assertThat(names(Before.CA_SWITCH, Duration.ZERO, true)).isEqualTo("Node machine-1, Pod shop/debug");
    }

    @Test
    void aCaIsKeptForOldNodesAndWebhooks() {
        assertThat(names(Before.CA_REMOVAL, Duration.ZERO, false)).isEqualTo("APIService a, Node machine-1");
    }

    @Test
    void tokensOnMachinesRefreshWithTimeButSecretsNeverDo() {
        assertThat(names(Before.KEY_REMOVAL, HOUR.minusMinutes(1), false))
                .isEqualTo("Deployment shop/web, Secret ci/old");
        assertThat(names(Before.KEY_REMOVAL, HOUR, false)).isEqualTo("Secret ci/old");
    }

    private String names(Before step, Duration later, boolean restarts) {
        var signer = new CredentialFacts(PUBLISHED, PUBLISHED.plus(later), "key", List.of("T0xEQ0E="));
        return Dependents.of(signer, cluster, step, List.of("w-1"), restarts)
                .problem()
                .orElseThrow()
                .why()
                .split(": ", 2)[1];
    }
}
