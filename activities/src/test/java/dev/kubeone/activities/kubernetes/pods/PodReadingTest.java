package dev.kubeone.activities.kubernetes.pods;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.kubernetes.pods.Budget;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests reading a PodDisruptionBudget, many of whose fields the API server may omit. */
class PodReadingTest {
    private static final String SINCE = "2030-01-02T03:04:05Z";

    @Test
    void readsSinceWhenABudgetBlocksDisruptions() {
        assertThat(exhausted(SINCE).exhaustedSince()).isEqualTo(Instant.parse(SINCE));
    }

    @Test
    void aBudgetMayLackATimestamp() {
        assertThat(exhausted(null).exhaustedSince()).isNull();
    }

    @Test
    void anUnobservedBudgetHasNoStatus() {
        var budget = PodReading.budget(new PodDisruptionBudgetBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("web")
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .build());

        assertThat(budget).isEqualTo(new Budget("shop", "web", "minAvailable 1", null, 0, 0, 0, 0, null, false));
    }

    @Test
    void theReasonOfAPodWithoutNetworkIsNotCutOff() {
        assertThat(PodDiagnosis.brief(
                        "web-1 on w-1: FailedCreatePodSandBox: Failed to create pod sandbox: rpc error: code = Unknown"
                                + " desc = failed to setup network for sandbox \"" + "5c9e".repeat(16)
                                + "\": plugin type=\"flannel\" failed (add): " + "it was tried again; ".repeat(8)
                                + "no IP addresses available in range set"))
                .startsWith(
                        "web-1 on w-1: FailedCreatePodSandBox: Failed to create pod sandbox: failed to setup network")
                .doesNotContain("5c9e")
                .endsWith("no IP addresses available in range set")
                .hasSizeLessThan(310);
    }

    private static Budget exhausted(String since) {
        return PodReading.budget(new PodDisruptionBudgetBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("web")
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .withConditions(new ConditionBuilder()
                        .withType("DisruptionAllowed")
                        .withStatus("False")
                        .withLastTransitionTime(since)
                        .build())
                .endStatus()
                .build());
    }

    @ParameterizedTest
    @CsvSource({"30, false", "0, true"})
    void aDeletedPodIsFinishedWhenItsKubeletIsDoneWithIt(long grace, boolean finished) {
        var pod = new PodBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("db-0")
                .withUid("1")
                .withDeletionTimestamp("2026-01-01T00:00:00Z")
                .withDeletionGracePeriodSeconds(grace)
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .withPhase("Succeeded")
                .endStatus()
                .build();

        assertThat(PodReading.pod(pod).finished()).isEqualTo(finished);
    }
}
