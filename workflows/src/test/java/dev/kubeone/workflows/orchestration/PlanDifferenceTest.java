package dev.kubeone.workflows.orchestration;

import static dev.kubeone.workflows.Example.lane;
import static dev.kubeone.workflows.Example.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.BatchPolicy;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlanBuilder;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.PlannedStepBuilder;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.model.plan.Subject;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlanDifferenceTest {
    @Test
    void listsAddedRemovedAndChangedWithoutValues() {
        var shown = plan(List.of(), step("cp-1", "A"), step("cp-1", "B"));
        var now = plan(
                List.of(Blocker.of("FreePorts", "cp-2", "port 6443 is taken", "free it")),
                PlannedStepBuilder.builder()
                        .after(List.of())
                        .kind(StepKind.usualFor("B"))
                        .subject(Subject.ofHost("cp-1"))
                        .differences(List.of())
                        .id("cp-1/B")
                        .name("B")
                        .host("cp-1")
                        .title("do B")
                        .reason("it is missing")
                        .inputs(Map.of("a", "whole file"))
                        .policy(StepPolicy.DEFAULT)
                        .build(),
                step("cp-2", "C"));
        assertThat(PlanDifference.of(shown, now))
                .containsExactly(
                        "changed: cp-1: do B (different a)",
                        "now needed: cp-2: do C (it is missing)",
                        "no longer needed: cp-1: do A",
                        "new blocker: cp-2: port 6443 is taken → free it");
    }

    @Test
    void reportsAStepsNewReasonSinceThePlanWasShown() {
        var old = Difference.of("containerd", "1.7.2", "2.2");
        var lines = PlanDifference.of(
                plan(List.of(), needed(old)),
                plan(List.of(), needed(old, Difference.missing("/etc/containerd/a.toml"))));
        assertThat(lines).containsExactly("changed: cp-1: do A (/etc/containerd/a.toml is missing)");
    }

    private static PlannedStep needed(Difference... differences) {
        return PlannedStepBuilder.builder()
                .after(List.of())
                .kind(StepKind.usualFor("A"))
                .subject(Subject.ofHost("cp-1"))
                .id("cp-1/A")
                .name("A")
                .host("cp-1")
                .title("do A")
                .reason(Difference.sentences(List.of(differences)))
                .inputs(Map.of())
                .policy(StepPolicy.DEFAULT)
                .differences(List.of(differences))
                .build();
    }

    @Test
    void reportsAnOrderOnlyDifference() {
        var lines = PlanDifference.of(
                plan(List.of(), step("cp-1", "A"), step("cp-1", "B")),
                plan(List.of(), step("cp-1", "B"), step("cp-1", "A")));
        assertThat(lines).containsExactly("the same steps are needed, but their order or limits have changed");
    }

    @Test
    void staysShort() {
        var many = IntStream.range(0, 200).mapToObj(i -> step("w-" + i, "A")).toArray(PlannedStep[]::new);
        assertThat(PlanDifference.of(plan(List.of(), step("cp-1", "A")), plan(List.of(), many)))
                .hasSize(51)
                .last()
                .isEqualTo("… and 151 more");
    }

    private static Plan plan(List<Blocker> blockers, PlannedStep... steps) {
        return PlanBuilder.builder()
                .action("")
                .next(List.of())
                .rollout(BatchPolicy.NONE)
                .quarantined(Map.of())
                .findings(List.of())
                .kind(RunKind.INSTALL)
                .cluster("demo")
                .kubernetesVersion("1.34.4")
                .hosts(List.of("cp-1"))
                .stages(List.of(Stage.of("All", List.of(lane(steps)))))
                .kept(List.of())
                .blockers(blockers)
                .warnings(List.of())
                .hash("hash")
                .build();
    }
}
