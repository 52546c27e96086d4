package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.google.protobuf.util.JsonFormat;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.CarriedRun;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.messages.KubeconfigAnswer;
import dev.kubeone.model.messages.KubeconfigRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.sealing.RecipientKey;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.workflows.connection.RpcDeadlines;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunEnd;
import dev.kubeone.workflows.trust.Signer;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.workflowservice.v1.StartWorkflowExecutionRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/**
 * Access to the Temporal server is not enough to make a worker access a host or reveal a secret. Requests are refused
 * if their signature is missing, was created for another request, or was already used.
 */
@Execution(CONCURRENT)
class TrustIT {
    @TempDir
    private Path folder;

    private TestSigner owner;
    private Site site;

    @BeforeEach
    void aWorkerTrustsItsOwner() throws IOException {
        owner = TestSigner.in(folder.resolve("owner"));
        Files.createDirectories(folder.resolve("state"));
        allow(owner.line("owner@example.org", ""));
        site = new Site(folder, 50, Map.of(), Optional.of(owner));
        site.startWorker();
    }

    @AfterEach
    void everythingEnds() {
        if (site != null) {
            site.close();
        }
    }

    @Test
    void othersCannotStartRunsOrGetAKubeconfig() throws IOException {
        try (var stranger = connection(Optional.empty())) {
            assertRefused(
                    start(stranger.client(), "InstallWorkflow", "cluster/demo", request()), "the request is unsigned");
            assertRefused(
                    start(stranger.client(), "ResetWorkflow", "cluster/demo", request()), "the request is unsigned");
            var kubeconfig = start(
                    stranger.client(),
                    "KubeconfigWorkflow",
                    "kubeconfig/demo/1",
                    new KubeconfigRequest(
                            ExampleCluster.named("demo"),
                            RecipientKey.generate().publicKeyset()));
            assertThatThrownBy(() -> kubeconfig.getResult(60, TimeUnit.SECONDS, KubeconfigAnswer.class))
                    .satisfies(failed -> assertThat(
                                    FailureCodec.decode(failed).orElseThrow().kind())
                            .isEqualTo(FailureKind.CREDENTIALS));
        }
        assertNoHostWasTouched();
    }

    @Test
    void aSignatureOfAnUnknownKeyIsRefusedAndLoggedOnce() throws IOException {
        try (var stranger = connection(Optional.of(TestSigner.in(folder.resolve("stranger"))))) {
            var run = start(stranger.client(), "InstallWorkflow", "cluster/demo", request());
            assertRefused(run, "is not among the allowed signers");
        }
        assertNoHostWasTouched();
        assertThat(Files.readString(site.workerLog()).split("refused: workflow cluster/demo", -1))
                .hasSize(2);
    }

    @Test
    void aReadOnlyUserCanOnlyPlan() throws IOException {
        var viewer = TestSigner.in(folder.resolve("viewer"));
        allow(viewer.line("viewer@example.org", "namespaces=\"kubeone:view\" "));
        try (var connection = connection(Optional.of(viewer))) {
            var plan = start(connection.client(), "InstallWorkflow", "plan/demo/1", planOnly());
            assertThat(plan.getResult(RunStatus.class).state()).isEqualTo(RunState.DONE);
            assertRefused(
                    start(connection.client(), "InstallWorkflow", "cluster/demo", request()),
                    "not currently authorized");
        }
        assertThat(site.journals().jobs()).isEmpty();
    }

    @Test
    void aRunCannotStartWithTheStateOfAnotherOrForAnotherSite() {
        var planning = start(site.client(), "InstallWorkflow", "plan/demo/1", planOnly());
        assertThat(planning.getResult(RunStatus.class).state()).isEqualTo(RunState.DONE);
        var approved = new CarriedRun(
                "0123456789ab",
                1,
                WorkerFacts.silent(true, "", ""),
                true,
                0,
                -1,
                "",
                planning.query("plan", Plan.class),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                0,
                0,
                "",
                0);

        var resumed = start(
                site.client(), "InstallWorkflow", "plan/demo/2", planOnly().from(approved));
        Awaitility.await()
                .atMost(60, TimeUnit.SECONDS)
                .untilAsserted(() -> assertThat(
                                resumed.query("status", RunStatus.class).waitingFor())
                        .contains("a new run cannot have the state of an earlier one"));

        var elsewhere = ExampleCluster.named("demo").toBuilder().site("berlin").build();
        assertRefused(site.pinned(site.start(elsewhere)), "the request is for task queue kubeone-simulated@berlin");
        assertThat(site.journals().jobs()).isEmpty();
    }

    /** One run covers three checks: its secrets, its header and its history. */
    @Test
    void theOwnersRunEndsAndNeitherItsHeaderNorAResetOfItStartsAnother() throws Exception {
        var run = site.start(ExampleCluster.named("demo"));
        var status = site.result(run, 120);
        assertThat(status.state()).as(String.valueOf(status.failure())).isEqualTo(RunState.DONE);
        historyNamesThePrincipalOfTheKey(run, status);

        assertRefused(again(run, "cluster/demo", "InstallWorkflow"), "the request was already used");
        assertRefused(again(run, "cluster/other", "InstallWorkflow"), "is for workflow cluster/demo");
        assertRefused(again(run, "cluster/demo", "ResetWorkflow"), "requires kubeone:admin");

        aResetDoesNothing(run);
    }

    private void historyNamesThePrincipalOfTheKey(WorkflowExecution run, RunStatus status) throws IOException {
        assertThat(status.requestedBy()).isEqualTo("owner@example.org");
        var secret = Files.readAllLines(folder.resolve("owner")).get(2);
        var history = site.client().fetchHistory(run.getWorkflowId(), run.getRunId());
        assertThat(history.toJson(false)).contains("kubeone-proof").doesNotContain(secret);
        assertThat(Files.readString(site.workerLog())).doesNotContain(secret);
    }

    private void aResetDoesNothing(WorkflowExecution run) {
        var before = site.journals().jobs().size();
        site.temporal(
                "workflow",
                "reset",
                "--workflow-id",
                run.getWorkflowId(),
                "--run-id",
                run.getRunId(),
                "--event-id",
                "4",
                "--reason",
                "mischief");
        var latest = site.client().newUntypedWorkflowStub(run.getWorkflowId());
        assertThat(latest.describe().getExecution().getRunId()).isNotEqualTo(run.getRunId());
        assertRefused(latest, "created by a reset");
        assertThat(site.journals().jobs()).hasSize(before);
    }

    @Test
    void decisionsNeedASignatureForThisDecisionOnThisRun() throws Exception {
        var run = site.client().newUntypedWorkflowStub("InstallWorkflow", options("cluster/demo"));
        run.start(new RunRequest(
                ExampleCluster.named("demo"), ExampleCluster.addons(), false, false, "owner", RunOptions.NONE));
        var shown = Awaitility.await("a plan")
                .atMost(60, TimeUnit.SECONDS)
                .until(
                        () -> run.query("status", RunStatus.class),
                        status -> status.state() == RunState.AWAITING_APPROVAL);
        var approve = new ApproveRequest(shown.planHash(), "mallory@elsewhere", "");
        try (var stranger = connection(Optional.empty())) {
            assertDecisionRefused(stranger.client(), run, "approve", approve, "the request is unsigned");
            assertDecisionRefused(
                    stranger.client(),
                    run,
                    "cancel",
                    new DecisionRequest("", "mallory", ""),
                    "the request is unsigned");
        }
        var operator = TestSigner.in(folder.resolve("operator"));
        allow(operator.line("operator@example.org", "namespaces=\"kubeone:operate\" "));
        try (var connection = connection(Optional.of(operator))) {
            assertDecisionRefused(
                    connection.client(), run, "approve", approve, "not currently authorized for kubeone:approve");
        }
        var ours = pinned(site.client(), "cluster/demo", run.getExecution().getRunId());
        ours.update("approve", Answer.class, approve);
        assertThat(run.getResult(120, TimeUnit.SECONDS, RunStatus.class))
                .satisfies(status -> assertThat(status.state()).isEqualTo(RunState.DONE))
                .satisfies(status -> assertThat(status.decisions())
                        .allSatisfy(decision -> assertThat(decision.who()).isEqualTo("owner@example.org")));
    }

    private void allow(String line) throws IOException {
        var file = folder.resolve("state/allowed_signers");
        Files.writeString(file, (Files.exists(file) ? Files.readString(file) : "") + line);
    }

    private TemporalConnection connection(Optional<Signer> signer) {
        return TemporalConnection.open(ServerProfile.plain(site.server().address()), RpcDeadlines.COMMAND, signer);
    }

    private static RunRequest request() {
        return new RunRequest(
                ExampleCluster.named("demo"),
                ExampleCluster.addons(),
                true,
                false,
                "mallory@elsewhere",
                RunOptions.NONE);
    }

    private static RunRequest planOnly() {
        return new RunRequest(
                ExampleCluster.named("demo"), ExampleCluster.addons(), false, true, "viewer", RunOptions.NONE);
    }

    private static WorkflowStub start(WorkflowClient client, String type, String id, Object request) {
        var stub = client.newUntypedWorkflowStub(type, options(id));
        stub.start(request);
        return stub;
    }

    private static WorkflowOptions options(String id) {
        return WorkflowOptions.newBuilder()
                .setWorkflowId(id)
                .setTaskQueue(Names.SIMULATED_TASK_QUEUE)
                .build();
    }

    /** Replays the start request of a run, including its header. */
    private WorkflowStub again(WorkflowExecution run, String id, String type) throws Exception {
        var started = site.client()
                .fetchHistory(run.getWorkflowId(), run.getRunId())
                .getEvents()
                .get(0)
                .getWorkflowExecutionStartedEventAttributes();
        assertThat(JsonFormat.printer().print(started.getHeader())).contains("kubeone-proof");
        var client = site.client();
        var execution = client.getWorkflowServiceStubs()
                .blockingStub()
                .startWorkflowExecution(StartWorkflowExecutionRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setRequestId(UUID.randomUUID().toString())
                        .setWorkflowId(id)
                        .setWorkflowType(started.getWorkflowType().toBuilder().setName(type))
                        .setTaskQueue(started.getTaskQueue())
                        .setInput(started.getInput())
                        .setHeader(started.getHeader())
                        .build());
        return pinned(client, id, execution.getRunId());
    }

    private static void assertRefused(WorkflowStub run, String why) {
        RunStatus status;
        try {
            status = run.getResult(60, TimeUnit.SECONDS, RunStatus.class);
        } catch (WorkflowFailedException closed) {
            status = RunEnd.status(closed).orElseThrow(() -> closed);
        } catch (TimeoutException late) {
            throw new AssertionError("the run did not end", late);
        }
        assertThat(status.state()).isEqualTo(RunState.FAILED);
        assertThat(status.failure().kind()).isEqualTo(FailureKind.CREDENTIALS);
        assertThat(status.failure().why()).contains(why);
    }

    private static void assertDecisionRefused(
            WorkflowClient client, WorkflowStub run, String verb, Object request, String why) {
        var execution = run.getExecution();
        var stub = pinned(client, execution.getWorkflowId(), execution.getRunId());
        assertThatThrownBy(() -> stub.update(verb, Answer.class, request))
                .hasStackTraceContaining(why)
                .satisfies(rejected -> assertThat(FailureCodec.decode(rejected).map(Failure::kind))
                        .contains(FailureKind.CREDENTIALS));
    }

    private static WorkflowStub pinned(WorkflowClient client, String id, String run) {
        var target = WorkflowTargetOptions.newBuilder()
                .setWorkflowId(id)
                .setRunId(run)
                .build();
        return client.newUntypedWorkflowStub(target, Optional.empty());
    }

    private void assertNoHostWasTouched() {
        assertThat(folder.resolve("state/simulated")).doesNotExist();
    }
}
