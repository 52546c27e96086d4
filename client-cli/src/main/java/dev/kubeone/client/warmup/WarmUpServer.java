package dev.kubeone.client.warmup;

import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.BatchPolicy;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlanBuilder;
import dev.kubeone.model.plan.PlannedStepBuilder;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.RunStatusBuilder;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.run.StepStatus;
import dev.kubeone.model.run.StepStatusBuilder;
import dev.kubeone.workflows.connection.WorkflowJson;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.EventType;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.history.v1.History;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.history.v1.WorkflowExecutionCompletedEventAttributes;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionResponse;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.api.workflowservice.v1.GetSystemInfoResponse;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryResponse;
import io.temporal.api.workflowservice.v1.ListWorkflowExecutionsRequest;
import io.temporal.api.workflowservice.v1.ListWorkflowExecutionsResponse;
import io.temporal.api.workflowservice.v1.QueryWorkflowRequest;
import io.temporal.api.workflowservice.v1.QueryWorkflowResponse;
import io.temporal.api.workflowservice.v1.StartWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.StartWorkflowExecutionResponse;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceImplBase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

/**
 * A stub Temporal server with one run that is waiting for approval and a worker that returns its public key. Listens on
 * loopback only.
 */
final class WarmUpServer extends WorkflowServiceImplBase implements AutoCloseable {
    static final String CLUSTER = "demo";
    private static final String VERSION = "1.34.4";
    private static final String HOST = "cp-1";
    private static final WorkflowExecution RUN = WorkflowExecution.newBuilder()
            .setWorkflowId("cluster/" + CLUSTER)
            .setRunId("00000000-0000-7000-8000-000000000000")
            .build();

    private final Server server;
    private final String publicKeyset;

    /** @param publicKeyset the worker's public keyset */
    WarmUpServer(String publicKeyset) throws IOException {
        this.publicKeyset = publicKeyset;
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(this)
                .directExecutor()
                .build()
                .start();
    }

    String address() {
        return "127.0.0.1:" + server.getPort();
    }

    @Override
    public void getSystemInfo(GetSystemInfoRequest request, StreamObserver<GetSystemInfoResponse> answer) {
        respond(answer, GetSystemInfoResponse.newBuilder().setServerVersion("1").build());
    }

    @Override
    public void startWorkflowExecution(
            StartWorkflowExecutionRequest request, StreamObserver<StartWorkflowExecutionResponse> answer) {
        respond(
                answer,
                StartWorkflowExecutionResponse.newBuilder()
                        .setRunId(RUN.getRunId())
                        .setStarted(true)
                        .build());
    }

    @Override
    public void describeWorkflowExecution(
            DescribeWorkflowExecutionRequest request, StreamObserver<DescribeWorkflowExecutionResponse> answer) {
        respond(
                answer,
                DescribeWorkflowExecutionResponse.newBuilder()
                        .setWorkflowExecutionInfo(WorkflowExecutionInfo.newBuilder()
                                .setExecution(RUN)
                                .setStatus(WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING))
                        .build());
    }

    /** The worker key is the only workflow result that the warm-up waits for. */
    @Override
    public void getWorkflowExecutionHistory(
            GetWorkflowExecutionHistoryRequest request, StreamObserver<GetWorkflowExecutionHistoryResponse> answer) {
        var facts = WorkerFacts.silent(false, VERSION, publicKeyset);
        var end = WorkflowExecutionCompletedEventAttributes.newBuilder()
                .setResult(WorkflowJson.dataConverter().toPayloads(facts).orElseThrow());
        respond(
                answer,
                GetWorkflowExecutionHistoryResponse.newBuilder()
                        .setHistory(History.newBuilder()
                                .addEvents(HistoryEvent.newBuilder()
                                        .setEventType(EventType.EVENT_TYPE_WORKFLOW_EXECUTION_COMPLETED)
                                        .setWorkflowExecutionCompletedEventAttributes(end)))
                        .build());
    }

    @Override
    public void listWorkflowExecutions(
            ListWorkflowExecutionsRequest request, StreamObserver<ListWorkflowExecutionsResponse> answer) {
        respond(answer, ListWorkflowExecutionsResponse.getDefaultInstance());
    }

    @Override
    public void queryWorkflow(QueryWorkflowRequest request, StreamObserver<QueryWorkflowResponse> answer) {
        var result = request.getQuery().getQueryType().equals("plan") ? plan() : status();
        respond(
                answer,
                QueryWorkflowResponse.newBuilder()
                        .setQueryResult(
                                WorkflowJson.dataConverter().toPayloads(result).orElseThrow())
                        .build());
    }

    private static <T> void respond(StreamObserver<T> answer, T message) {
        answer.onNext(message);
        answer.onCompleted();
    }

    private static RunStatus status() {
        return RunStatusBuilder.builder()
                .awaitedPart("")
                .action("")
                .next(List.of())
                .cluster(CLUSTER)
                .kind(RunKind.INSTALL)
                .kubernetesVersion(VERSION)
                .runId(RUN.getRunId())
                .requestedBy("")
                .state(RunState.AWAITING_APPROVAL)
                .startedAtMs(1)
                .waitingFor("approval")
                .waitingSinceMs(1)
                .planHash("")
                .planChange(List.of())
                .steps(List.of(step()))
                .decisions(List.of())
                .build();
    }

    private static StepStatus step() {
        return StepStatusBuilder.builder()
                .kind(StepKind.WORK)
                .subject(Subject.WHOLE_CLUSTER)
                .warnings(List.of())
                .id("cp-1/KubeadmInit")
                .name("KubeadmInit")
                .host(HOST)
                .title("kubeadm init")
                .state(StepState.PENDING)
                .message("")
                .build();
    }

    private static Plan plan() {
        var step = PlannedStepBuilder.builder()
                .after(List.of())
                .kind(StepKind.WORK)
                .subject(Subject.WHOLE_CLUSTER)
                .id("cp-1/KubeadmInit")
                .name("KubeadmInit")
                .host(HOST)
                .title("kubeadm init")
                .reason("the host has no cluster yet")
                .inputs(Map.of())
                .policy(StepPolicy.DEFAULT)
                .differences(List.of(Difference.missing("cluster")))
                .build();
        return PlanBuilder.builder()
                .findings(List.of())
                .rollout(BatchPolicy.NONE)
                .quarantined(Map.of())
                .action("install")
                .next(List.of())
                .kind(RunKind.INSTALL)
                .cluster(CLUSTER)
                .kubernetesVersion(VERSION)
                .hosts(List.of(HOST))
                .stages(List.of(Stage.of("Install", List.of(new Lane(HOST, List.of(step))))))
                .kept(List.of())
                .blockers(List.of())
                .warnings(List.of())
                .hash("")
                .build();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
