package dev.kubeone.lab;

import static dev.kubeone.lab.SimulatedSite.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.tracking.KnownCluster;
import dev.kubeone.model.tracking.LookupAnswer;
import dev.kubeone.testing.NeedsLab;
import dev.kubeone.workflows.connection.WorkflowJson;
import io.temporal.api.command.v1.Command;
import io.temporal.api.command.v1.CompleteWorkflowExecutionCommandAttributes;
import io.temporal.api.command.v1.ScheduleActivityTaskCommandAttributes;
import io.temporal.api.enums.v1.CommandType;
import io.temporal.api.history.v1.HistoryEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A process that has only the local server's address poses as a worker. */
@NeedsLab
@ResourceLock(LabHosts.SECOND_LANE)
class LocalStrangerIT {

    private static final String RUN = "cluster/prod";
    private static final String REFUSAL = "a process without the local worker's key has completed one of its tasks";

    @TempDir
    private Path directory;

    private LocalClient local;
    private Stranger stranger;

    /** At this speed, a step of the install is still running when the stranger acts. */
    @BeforeEach
    void startLocalMode() throws IOException {
        Files.writeString(directory.resolve("kubeone.yaml"), """
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: prod
                versions: {kubernetes: 1.33.13}
                cloudProvider: {none: {}}
                controlPlane:
                  hosts:
                    - {publicAddress: 192.0.2.11, hostname: cp-1, sshUsername: op, sshPrivateKeyFile: /key}
                """);
        local = new LocalClient(directory, Map.of("KUBEONE_HOSTS", "simulated", "KUBEONE_SIMULATION_SPEED", "0.01"));
        stranger = new Stranger(local);
    }

    @AfterEach
    void stopLocalMode() {
        stranger.close();
        local.close();
    }

    @Test
    void aStepThatItSchedulesInASignedRunIsRefused() throws IOException {
        var step = firstStep().getActivityTaskScheduledEventAttributes();
        killWorker();
        var copied = stranger.history(RUN).stream()
                .filter(HistoryEvent::hasWorkflowTaskCompletedEventAttributes)
                .findFirst()
                .orElseThrow()
                .getWorkflowTaskCompletedEventAttributes()
                .getIdentity();

        stranger.client().newUntypedWorkflowStub(RUN).signal("wake");
        stranger.completeWorkflowTask(
                copied,
                Command.newBuilder()
                        .setCommandType(CommandType.COMMAND_TYPE_SCHEDULE_ACTIVITY_TASK)
                        .setScheduleActivityTaskCommandAttributes(ScheduleActivityTaskCommandAttributes.newBuilder()
                                .setActivityId("stranger")
                                .setActivityType(step.getActivityType())
                                .setTaskQueue(step.getTaskQueue())
                                .setInput(step.getInput())
                                .setStartToCloseTimeout(step.getStartToCloseTimeout()))
                        .build());
        new LocalClient(directory).client("local", "start").mustSucceed();

        var scheduled = event(each ->
                each.getActivityTaskScheduledEventAttributes().getActivityId().equals("stranger"));
        assertThat(failureOf(scheduled)).contains(REFUSAL);
    }

    @Test
    void noStepFollowsAResultThatItReports() {
        var step = firstStep();

        stranger.client()
                .newActivityCompletionClient()
                .complete(
                        RUN,
                        Optional.empty(),
                        step.getActivityTaskScheduledEventAttributes().getActivityId(),
                        new StepResult(true, "done", 0));

        var next = event(each -> isStep(each) && each.getEventId() > step.getEventId());
        assertThat(failureOf(next)).contains(REFUSAL);
        assertThat(local.client("status", "prod").output()).contains(REFUSAL);
        local.client("cancel", "prod", "--now", "--reason", "forged").mustSucceed();
    }

    @Test
    void aManifestThatItReturnsForANameIsRefused() throws IOException {
        var manifest = ManifestSource.of("kubeone.yaml", directory).load().manifest();
        var answer = new LookupAnswer(
                KnownCluster.NONE, new RunRequest(manifest, FileBundle.EMPTY, false, false, "", RunOptions.NONE));
        var result = WorkflowJson.dataConverter().toPayloads(answer).orElseThrow();
        killWorker();
        // Without the worker's binary, the client starts no other.
        var client = new LocalClient(
                        directory,
                        Map.of("KUBEONE_HOSTS", "simulated", "KUBEONE_CLIENT_JAVA_OPTS", "-Dkubeone.home=" + directory))
                .start("kubeconfig", "prod");
        try (client) {
            stranger.completeWorkflowTask(
                    "stranger",
                    Command.newBuilder()
                            .setCommandType(CommandType.COMMAND_TYPE_COMPLETE_WORKFLOW_EXECUTION)
                            .setCompleteWorkflowExecutionCommandAttributes(
                                    CompleteWorkflowExecutionCommandAttributes.newBuilder()
                                            .setResult(result))
                            .build());

            assertThat(client.await(Duration.ofMinutes(1)).output()).contains(REFUSAL);
        }
    }

    private HistoryEvent firstStep() {
        local.client("apply", "-y", "--detach").mustSucceed();
        return event(LocalStrangerIT::isStep);
    }

    private static boolean isStep(HistoryEvent event) {
        return event.getActivityTaskScheduledEventAttributes().getInput().getPayloadsList().stream()
                .anyMatch(input -> input.getData().toStringUtf8().contains("\"fence\""));
    }

    /** Returns the message with which an activity has failed, or "" if it has succeeded. */
    private String failureOf(HistoryEvent scheduled) {
        var id = scheduled.getEventId();
        return event(each -> each.getActivityTaskFailedEventAttributes().getScheduledEventId() == id
                        || each.getActivityTaskCompletedEventAttributes().getScheduledEventId() == id)
                .getActivityTaskFailedEventAttributes()
                .getFailure()
                .getMessage();
    }

    private HistoryEvent event(Predicate<HistoryEvent> wanted) {
        return patiently("an event of the run")
                .until(() -> stranger.history(RUN).stream().filter(wanted).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    private void killWorker() throws IOException {
        var worker = ProcessHandle.of(
                        local.json("local", "status").at("/simulatedWorker/pid").asLong())
                .orElseThrow();
        worker.destroyForcibly();
        worker.onExit().join();
    }
}
