package dev.kubeone.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Golden;
import dev.kubeone.client.Samples;
import dev.kubeone.client.run.Retry;
import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.PlanBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TextsTest {
    private static final long NOW = Samples.ZERO + 30_000;

    @Test
    void theClosingSummaryShowsEachWarningOfAStepOnce() {
        var done = Samples.done();
        var steps = done.steps().stream()
                .map(step -> step.toBuilder()
                        .warnings(List.of("addon workload Deployment/web is not ready"))
                        .build())
                .toList();

        assertThat(SummaryText.lines(done.with("", steps), "", Colors.PLAIN))
                .containsOnlyOnce("warning: addon workload Deployment/web is not ready");
    }

    @Test
    void aPlanShowsStepsReasonsAndUpToDateStepsPerHost() {
        Golden.check("plan.txt", PlanText.lines(Samples.plan(), Colors.PLAIN, false));
    }

    @Test
    void aBlockedPlanShowsBlockersAndAdvice() {
        Golden.check("plan-blocked.txt", PlanText.lines(Samples.blocked(), Colors.PLAIN, false));
    }

    @Test
    void aPlanShowsWhichWorkersAreDownAtTheSameTime() {
        Golden.check("plan-batches.txt", PlanText.lines(Samples.batches(), Colors.PLAIN, false));
    }

    @Test
    void aPlanCountsObjectsAndShowsFieldsOnRequest() {
        var plan = Samples.objects();
        Golden.check("plan-objects.txt", PlanText.lines(plan, Colors.PLAIN, false));
        Golden.check("plan-diff.txt", PlanText.withDifferences(plan, Colors.PLAIN, false));
    }

    @Test
    void aLongWaitShowsItsDeadline() {
        var waiting = Samples.waiting(Samples.running(), "the maintenance window", NOW - 60_000, NOW + 7_200_000);
        assertThat(StatusText.waiting(waiting, NOW))
                .contains("the maintenance window (1 m 00 s), at most 2 h 00 m more, until "
                        + UtcTime.text(NOW + 7_200_000));
    }

    @Test
    void anEmptyPlanReportsNothingToDo() {
        Golden.check("plan-empty.txt", PlanText.lines(Samples.nothingToDo(), Colors.PLAIN, false));
    }

    @Test
    void aPlanThatSkipsAHostDoesNotCallTheClusterUpToDate() {
        var plan = PlanBuilder.builder(Samples.nothingToDo())
                .quarantined(Map.of(
                        "w-1",
                        new Failure(FailureKind.HOST_UNREACHABLE, "connect", "w-1", "it does not answer", "start it")))
                .build();
        assertThat(PlanText.lines(plan, Colors.PLAIN, false))
                .last()
                .isEqualTo("Nothing to do on the other hosts. Quarantined: w-1.");
    }

    @Test
    void anActiveRunShowsProgressAndWaitReason() {
        Golden.check("status-running.txt", StatusText.lines(Samples.running(), NOW, Colors.PLAIN, false));
    }

    @Test
    void aParkedRunShowsItsDecisionCommands() {
        Golden.check("status-parked.txt", StatusText.lines(Samples.parked(), NOW, Colors.PLAIN, false));
    }

    @Test
    void theSummaryShowsTimingsAndNextSteps() {
        var lines = SummaryText.withTimings(Samples.done(), Samples.plan().stages(), "http://ui/run", Colors.PLAIN);

        Golden.check("end-done.txt", lines);
    }

    @Test
    void aHistoryShowsStepsAndDecisionsInOrder() {
        var again = new Retry(
                Samples.done().startedAtMs() + 40_000, "cp-1: kubeadm init", 2, "its worker's heartbeat timed out");

        Golden.check("story.txt", HistoryText.lines(Samples.done(), List.of(again)));
    }

    @Test
    void overheadIsWallTimeMinusTheLongestLaneOfEachStage() {
        // 69 s from the first start to the last end; 19.5 s on the slower host, then 47 s on the control plane.
        assertThat(TimeReport.lines(Samples.done(), Samples.plan().stages()))
                .anyMatch(line -> line.startsWith("all stages") && line.endsWith("2.5 s (4%)"));
    }

    @Test
    void showsStepTimesWithoutAPlan() {
        assertThat(TimeReport.lines(Samples.done(), List.of()))
                .anyMatch(line -> line.startsWith("all steps"))
                .anyMatch(line -> line.contains("kubeadm init") && line.contains("48.5 s"));
    }

    @Test
    void durationsAreHumanReadable() {
        assertThat(Durations.text(440)).isEqualTo("0.4 s");
        assertThat(Durations.text(59_990)).isEqualTo("1 m 00 s");
        assertThat(Durations.text(65_000)).isEqualTo("1 m 05 s");
        assertThat(Durations.text(7_380_000)).isEqualTo("2 h 03 m");
        assertThat(Durations.text(-5)).isEqualTo("0.0 s");
        assertThat(Durations.rough(3_000)).isEqualTo("10 s");
        assertThat(Durations.rough(50_600)).isEqualTo("50 s");
        assertThat(Durations.rough(355_000)).isEqualTo("6 m");
        assertThat(Durations.rough(115 * 60_000)).isEqualTo("2 h 00 m");
        assertThat(Durations.clock(3_723_000)).isEqualTo("1:02:03");
    }
}
