package dev.kubeone.steps.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.operation.Planner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The example has one worker, and the default budget is one. */
class QuarantineTest {
    @ParameterizedTest
    @EnumSource(
            value = RunKind.class,
            names = {"UPGRADE", "APPLY"})
    void aDeadWorkerDoesNotKeepTheOthersFromBeingUpgraded(RunKind kind) {
        var plan = plan(kind, UpgradeExample.at("1.33.13").silent("w-1"));

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.kind()).isEqualTo(RunKind.UPGRADE);
        assertThat(plan.quarantined()).containsOnlyKeys("w-1");
        assertThat(plan.quarantined().get("w-1").kind()).isEqualTo(FailureKind.HOST_UNREACHABLE);
        assertThat(plan.warnings())
                .anyMatch(text -> text.startsWith("w-1 is quarantined: "))
                .noneMatch(text -> text.contains("not in the manifest"));
        assertThat(plan.steps()).noneMatch(step -> step.host().equals("w-1")).isNotEmpty();
    }

    @Test
    void quarantinesNotReadyWorker() {
        var plan = plan(RunKind.UPGRADE, UpgradeExample.at("1.33.13").notReady("w-1"));

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.quarantined().get("w-1").why()).isEqualTo("the node is not Ready");
    }

    @Test
    void aDeadControlPlaneStopsAnUpgrade() {
        var plan = plan(RunKind.UPGRADE, UpgradeExample.at("1.33.13").silent("cp-2"));

        assertThat(plan.blockers()).extracting(Blocker::where).contains("cp-2");
        assertThat(plan.quarantined()).isEmpty();
    }

    @Test
    void moreThanTheBudgetStopAnUpgradeAndAreNamed() {
        var example = UpgradeExample.at("1.33.13").silent("w-1").failureBudget("0");
        var plan = plan(RunKind.UPGRADE, example);

        assertThat(plan.blockers()).extracting(Blocker::where).contains("w-1");
        assertThat(plan.quarantined()).isEmpty();
    }

    @Test
    void whereNothingIsUpgradedADeadWorkerIsAFinding() {
        var plan = plan(RunKind.APPLY, UpgradeExample.at("1.34.4").silent("w-1"));

        assertThat(plan.quarantined()).isEmpty();
        assertThat(plan.findings()).extracting(Finding::host).contains("w-1");
    }

    private static Plan plan(RunKind kind, UpgradeExample example) {
        return Planner.plan(kind, example.wanted());
    }
}
