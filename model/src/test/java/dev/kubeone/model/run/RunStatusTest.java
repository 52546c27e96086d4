package dev.kubeone.model.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.Subject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RunStatusTest {
    @Test
    void cancelledStepIsDoneButNotProgress() {
        assertThat(Stream.of(StepState.values()).filter(StepState::over))
                .containsExactly(StepState.DONE, StepState.SKIPPED, StepState.CANCELLED);
        assertThat(status(StepState.DONE, StepState.SKIPPED, StepState.CANCELLED, StepState.CANCELLED)
                        .percent())
                .isEqualTo(50);
    }

    @Test
    void anotherWaitLeavesTheRestAsItIs() {
        var before = status(StepState.RUNNING);
        var after =
                before.with("w-1: drain the node", List.of(before.steps().get(0).saying("evicting")));

        assertThat(after.waitingFor()).isEqualTo("w-1: drain the node");
        assertThat(after.steps()).extracting(StepStatus::message).containsExactly("evicting");
        assertThat(after)
                .usingRecursiveComparison()
                .ignoringFields("waitingFor", "steps")
                .isEqualTo(before);
    }

    private static RunStatus status(StepState... states) {
        return RunStatusBuilder.builder()
                .action("")
                .next(List.of())
                .cluster("demo")
                .kind(RunKind.UPGRADE)
                .kubernetesVersion("1.34.4")
                .runId("0a1b2c3d")
                .requestedBy("ann@laptop")
                .state(RunState.RUNNING)
                .startedAtMs(1)
                .endedAtMs(2)
                .waitingFor("the first step")
                .waitingSinceMs(3)
                .waitingUntilMs(4)
                .planHash("hash")
                .planChange(List.of("a change"))
                .steps(Stream.of(states).map(RunStatusTest::step).toList())
                .decisions(List.of())
                .simulated(true)
                .awaitedPart("Upgrade workers, batch 2 of 3")
                .build();
    }

    private static StepStatus step(StepState state) {
        return StepStatusBuilder.builder()
                .kind(StepKind.usualFor("DrainNode"))
                .subject(Subject.ofHost("w-1"))
                .warnings(List.of())
                .id("w-1/DrainNode")
                .name("DrainNode")
                .host("w-1")
                .title("drain the node")
                .state(state)
                .startedAtMs(1)
                .endedAtMs(2)
                .hostMs(3)
                .message("")
                .skippable(true)
                .build();
    }
}
