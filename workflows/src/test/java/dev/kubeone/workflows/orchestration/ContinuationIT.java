package dev.kubeone.workflows.orchestration;

import static dev.kubeone.workflows.Example.lane;
import static dev.kubeone.workflows.Example.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.messages.StepInput;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.testing.DevServer;
import dev.kubeone.workflows.Example;
import dev.kubeone.workflows.FakeWorld;
import dev.kubeone.workflows.connection.RpcDeadlines;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import dev.kubeone.workflows.connection.WorkerSetup;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunContracts.InstallWorkflow;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests long runs on a server that suggests continue-as-new after 60 events. Clients must still see a single run. */
class ContinuationIT {
    private static final String LONG = "limit.historyCount.suggestContinueAsNew=60";

    @TempDir
    Path folder;

    private DevServer server;
    private TemporalConnection connection;

    @BeforeEach
    void startServer() {
        server = DevServer.started(folder, List.of("--dynamic-config-value", LONG));
        connection = TemporalConnection.open(ServerProfile.plain(server.address()), RpcDeadlines.WORKER);
    }

    @AfterEach
    void stopServer() {
        if (connection != null) {
            connection.close();
            server.close();
        }
    }

    @Test
    void approvalsDecisionsAndParkedStepsHoldInEveryHistory() {
        var world = new FakeWorld()
                .wants("Prepare", lanes("A", "B", "C"))
                .wants("Start", lanes("D", "E", "F"))
                .wants("End", lane(step("cluster", "Apply")));
        world.fails("cp-1/B", FailureKind.NO_SUDO);
        var factory =
                WorkerSetup.newFactory(connection.client(), Names.TASK_QUEUE, Optional.empty(), world.activities());
        factory.start();
        try {
            var run = start();
            var shown = await(run, status -> status.state() == RunState.AWAITING_APPROVAL);
            run.approve(ApproveRequest.ofPlan(shown.planHash(), "ann@laptop"));
            await(run, status -> status.state() == RunState.NEEDS_ATTENTION && status.doneSteps() == 10);
            var parts = parts(run);
            run.retry(new DecisionRequest("cp-1/B", "ann@laptop", "sudo is there"));

            var ended = WorkflowStub.fromTyped(run).getResult(RunStatus.class);

            assertThat(ended.state()).isEqualTo(RunState.DONE);
            assertThat(ended.steps()).hasSize(25).allMatch(step -> step.state() == StepState.DONE);
            assertThat(ended.steps()).allMatch(step -> step.startedAtMs() >= ended.startedAtMs());
            assertThat(ended.decisions()).extracting("what").containsExactly("approve", "retry");
            assertThat(ended.startedAtMs()).isEqualTo(shown.startedAtMs());
            assertThat(ended.runId()).isEqualTo(shown.runId());
            assertThat(parts).as("histories before the retry").isGreaterThan(1);
            assertThat(parts(run)).as("histories at the end").isGreaterThan(parts);
            assertThat(world.log.stream().filter(line -> line.startsWith("end ")))
                    .doesNotHaveDuplicates()
                    .hasSize(25);
            assertThat(world.inputs).extracting(StepInput::runId).containsOnly(shown.runId());
            assertThat(world.inputs).extracting(StepInput::fence).containsOnly(shown.startedAtMs());
        } finally {
            factory.shutdownNow();
        }
    }

    private static Lane[] lanes(String... steps) {
        return Stream.of("cp-1", "cp-2", "cp-3", "w-1")
                .map(host -> lane(Stream.of(steps).map(name -> step(host, name)).toArray(PlannedStep[]::new)))
                .toArray(Lane[]::new);
    }

    private InstallWorkflow start() {
        var run = connection
                .client()
                .newWorkflowStub(
                        InstallWorkflow.class,
                        WorkflowOptions.newBuilder()
                                .setTaskQueue(Names.TASK_QUEUE)
                                .setWorkflowId(Names.clusterWorkflow("long"))
                                .build());
        var request = Example.request("long", false, false);
        WorkflowClient.start(run::install, request);
        return connection.client().newWorkflowStub(InstallWorkflow.class, Names.clusterWorkflow("long"));
    }

    private long parts(InstallWorkflow run) {
        var id = WorkflowStub.fromTyped(run).getExecution().getWorkflowId();
        return connection.client().listExecutions("WorkflowId = '" + id + "'").count();
    }

    private static RunStatus await(InstallWorkflow run, Predicate<RunStatus> there) {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(200))
                .until(run::status, there);
    }
}
