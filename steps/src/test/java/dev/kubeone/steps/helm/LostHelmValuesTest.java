package dev.kubeone.steps.helm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.plan.Loss;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.ObservedCluster;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LostHelmValuesTest {
    private final ObservedCluster cluster = new ObservedCluster();

    @BeforeEach
    void anotherToolHasSetAValue() {
        var release = new HelmRelease(
                "db", "", "https://charts.example.com", "1.0.0", "db", "shop", false, false, "5m", List.of(), null);
        cluster.manifest =
                cluster.manifest.toBuilder().helmReleases(List.of(release)).build();
        cluster.api = cluster.api.toBuilder()
                .releases(Map.of("shop/db", ""))
                .lostValues(Map.of("shop/db", List.of("persistence.existingClaim")))
                .build();
    }

    @Test
    void everyRunThatUpgradesTheReleaseIsBlocked() {
        for (var kind : List.of(RunKind.APPLY, RunKind.UPGRADE, RunKind.RECONCILE)) {
            assertThat(cluster.plan(kind).blockers())
                    .as(kind.name())
                    .filteredOn(blocker -> blocker.guard().equals("LostHelmValues"))
                    .singleElement()
                    .asString()
                    .contains("persistence.existingClaim", "helm get values -n shop db", "--accept-loss settings");
        }
    }

    @Test
    void anAcceptedLossAndAReportOnlyWarn() {
        var accepted = cluster.plan(RunKind.APPLY, new Loss.Accepted(Set.of(Loss.settings)));
        var report = cluster.plan(RunKind.RECONCILE, new RunKind.ApplyOptions(Set.of(), false, false));

        for (var plan : List.of(accepted, report)) {
            assertThat(plan.blockers()).isEmpty();
            assertThat(plan.warnings()).anyMatch(warning -> warning.contains("persistence.existingClaim"));
        }
    }
}
