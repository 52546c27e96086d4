package dev.kubeone.model.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.Subject;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepTimesTest {
    private static final String UPGRADE = "KubeadmUpgradeNode";

    @Test
    void workersAndControlPlanesAreComparedWithTheirLike() {
        var times = StepTimes.of(List.of(run(
                step(Subject.controlPlane("cp-2"), 90),
                step(Subject.controlPlane("cp-3"), 80),
                step(Subject.worker("w-1"), 10),
                step(Subject.worker("w-2"), 11),
                step(Subject.worker("w-3"), 12))));

        assertThat(times.of(UPGRADE, Subject.worker("w-9"))).hasValue(11);
        assertThat(times.of(UPGRADE, Subject.controlPlane("cp-9"))).hasValue(90);
    }

    @Test
    void runsOfOlderVersionsAreComparedByTheNameAlone() {
        var times = StepTimes.of(List.of(run(
                step(Subject.ofHost("w-1"), 90), step(Subject.ofHost("w-1"), 10), step(Subject.ofHost("w-1"), 20))));

        assertThat(times.of(UPGRADE, Subject.worker("w-1"))).hasValue(20);
        assertThat(times.medians()).containsOnlyKeys(UPGRADE);
    }

    @Test
    void aStepThatNeverRanIsNotKnown() {
        assertThat(StepTimes.of(List.of(run())).of(UPGRADE, Subject.worker("w-1")))
                .isEmpty();
    }

    private static StepStatus step(Subject subject, long took) {
        var host = subject == null ? "h" : subject.name();
        return StepStatusBuilder.builder()
                .kind(StepKind.usualFor(UPGRADE))
                .warnings(List.of())
                .id(host + "/" + UPGRADE)
                .name(UPGRADE)
                .host(host)
                .title("")
                .state(StepState.DONE)
                .startedAtMs(1)
                .endedAtMs(1 + took)
                .message("")
                .skippable(true)
                .subject(subject)
                .build();
    }

    private static RunStatus run(StepStatus... steps) {
        return RunStatusBuilder.builder()
                .awaitedPart("")
                .action("")
                .next(List.of())
                .cluster("demo")
                .kind(RunKind.UPGRADE)
                .kubernetesVersion("1.34.4")
                .runId("0a1b")
                .requestedBy("ana@desk")
                .state(RunState.DONE)
                .startedAtMs(1)
                .endedAtMs(2)
                .waitingFor("")
                .planHash("")
                .planChange(List.of())
                .steps(List.of(steps))
                .decisions(List.of())
                .build();
    }
}
