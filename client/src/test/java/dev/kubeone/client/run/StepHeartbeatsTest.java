package dev.kubeone.client.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.messages.StepHeartbeat;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.RunStatusBuilder;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.run.StepStatus;
import dev.kubeone.model.run.StepStatusBuilder;
import dev.kubeone.workflows.connection.WorkflowJson;
import io.temporal.api.failure.v1.Failure;
import io.temporal.api.workflow.v1.PendingActivityInfo;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StepHeartbeatsTest {
    private static final String WAIT = "waiting for node w-1 to be empty: budget shop/web keeps shop/web-1";

    @Test
    void theRunShowsItsStepsWaitReason() {
        var told = heartbeats(activity(new StepHeartbeat("w-1/DrainNode", WAIT, "node w-1 to be empty"), 1))
                .into(status());

        assertThat(told.waitingFor()).isEqualTo("w-1: drain the node: " + WAIT);
        assertThat(told.steps()).extracting(StepStatus::message).containsExactly(WAIT, "");
    }

    @Test
    void retriesAreMarkedAsRetries() {
        var told = heartbeats(activity(new StepHeartbeat("w-1/DrainNode", WAIT, "node w-1 to be empty"), 3))
                .into(status());

        assertThat(told.waitingFor()).isEqualTo("w-1: drain the node: attempt 3: " + WAIT);
    }

    @Test
    void retriesShowThePreviousFailure() {
        var again = activity(new StepHeartbeat("w-1/DrainNode", "", ""), 2).toBuilder()
                .setLastFailure(Failure.newBuilder().setMessage("the API server did not answer"))
                .build();

        assertThat(heartbeats(again).into(status()).waitingFor())
                .isEqualTo("w-1: drain the node: attempt 2 after \"the API server did not answer\"");
    }

    @Test
    void stepsThatWorkAndSignsOfOthersChangeNothing() {
        var told = heartbeats(
                        activity(new StepHeartbeat("w-1/DrainNode", "evicting", ""), 1),
                        activity("looking", 1),
                        PendingActivityInfo.getDefaultInstance())
                .into(status());

        assertThat(told.waitingFor()).isEqualTo("w-1: drain the node, w-2: drain the node");
        assertThat(told.steps().get(0).message()).isEqualTo("evicting");
    }

    @Test
    void theWaitReasonComesFromTheStepAndIsNotParsedFromText() {
        var words = heartbeats(activity(new StepHeartbeat("w-1/DrainNode", "nobody is waiting for w-1", ""), 1));
        var waits = heartbeats(activity(new StepHeartbeat("w-1/DrainNode", "3 pods left", "node w-1 to be empty"), 1));

        assertThat(words.into(status()).waitingFor()).isEqualTo("w-1: drain the node, w-2: drain the node");
        assertThat(waits.into(status()).waitingFor()).isEqualTo("w-1: drain the node: 3 pods left");
    }

    @Test
    void everythingElseOfTheStatusStays() {
        var told = heartbeats(activity(new StepHeartbeat("w-1/DrainNode", WAIT, "node w-1 to be empty"), 1))
                .into(status());

        assertThat(told)
                .usingRecursiveComparison()
                .ignoringFields("waitingFor", "steps")
                .isEqualTo(status());
        assertThat(told.awaitedPart()).isEqualTo("Upgrade workers, batch 2 of 3");
    }

    private static StepHeartbeats heartbeats(PendingActivityInfo... activities) {
        return new StepHeartbeats(List.of(activities), WorkflowJson.dataConverter());
    }

    private static PendingActivityInfo activity(Object sign, int attempt) {
        return PendingActivityInfo.newBuilder()
                .setAttempt(attempt)
                .setHeartbeatDetails(
                        WorkflowJson.dataConverter().toPayloads(sign).orElseThrow())
                .build();
    }

    private static RunStatus status() {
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
                .waitingFor("w-1: drain the node, w-2: drain the node")
                .waitingSinceMs(1)
                .planHash("hash")
                .planChange(List.of())
                .steps(List.of(step("w-1"), step("w-2")))
                .decisions(List.of())
                .awaitedPart("Upgrade workers, batch 2 of 3")
                .build();
    }

    private static StepStatus step(String host) {
        return StepStatusBuilder.builder()
                .kind(StepKind.usualFor("DrainNode"))
                .subject(Subject.ofHost(host))
                .warnings(List.of())
                .id(host + "/DrainNode")
                .name("DrainNode")
                .host(host)
                .title("drain the node")
                .state(StepState.RUNNING)
                .startedAtMs(1)
                .message("")
                .skippable(true)
                .build();
    }
}
