package dev.kubeone.workflows.backup;

import com.google.protobuf.ByteString;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.connection.Uncompressed;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.PendingActivityState;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.RecordActivityTaskHeartbeatByIdRequest;
import io.temporal.client.WorkflowClient;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Exchanges numbered messages between a client and the worker that runs a workflow's only activity. They share nothing
 * but the Temporal server, so they take turns overwriting the activity's heartbeat details. The server keeps only the
 * latest details, and adds no history events for them.
 *
 * <p>Any client of the server can read and overwrite the messages, so their content must be encrypted and authenticated.
 */
public final class Mailbox {

    private static final String NUMBER = "kubeone-message";
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(2);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(250);
    private static final Set<Status.Code> TRANSIENT =
            EnumSet.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.RESOURCE_EXHAUSTED);

    private final WorkflowClient client;
    private final WorkflowExecution execution;
    private final String peer;
    private final Consumer<Duration> pause;
    private String activity = "";
    private long postedNumber;
    private ByteString posted = ByteString.EMPTY;

    /** The request has finished or failed; its result has the reason. */
    public static final class ClosedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ClosedException() {
            super("the request is no longer open");
        }
    }

    /** @param peer the other side in error messages, such as "the worker" */
    public Mailbox(WorkflowClient client, WorkflowExecution execution, String peer, Consumer<Duration> pause) {
        this.client = client;
        this.execution = execution;
        this.peer = peer;
        this.pause = pause;
    }

    /** Posts a message without waiting. If it does not arrive, {@link #await} posts it again. */
    void post(long number, ByteString data) {
        postedNumber = number;
        posted = data;
        if (activity.isEmpty()) {
            return;
        }
        var message = Payload.newBuilder()
                .putMetadata("encoding", ByteString.copyFromUtf8("binary/plain"))
                .putMetadata(NUMBER, ByteString.copyFromUtf8(Long.toString(number)))
                .setData(data);
        try {
            client.getWorkflowServiceStubs()
                    .blockingStub()
                    .withOption(Uncompressed.OPTION, true)
                    .recordActivityTaskHeartbeatById(RecordActivityTaskHeartbeatByIdRequest.newBuilder()
                            .setNamespace(client.getOptions().getNamespace())
                            .setWorkflowId(execution.getWorkflowId())
                            .setRunId(execution.getRunId())
                            .setActivityId(activity)
                            .setDetails(Payloads.newBuilder().addPayloads(message))
                            .build());
        } catch (StatusRuntimeException e) {
            requireTransient(e);
        }
    }

    /**
     * Waits for a message.
     *
     * @throws ClosedException if the workflow has closed
     * @throws OperatorException if the message does not arrive in time
     */
    ByteString await(long number, Duration limit) {
        var start = System.nanoTime();
        while (true) {
            var found = read();
            if (found.isPresent() && number(found.get()) == number) {
                return found.get().getData();
            }
            if (found.isPresent() && number(found.get()) < postedNumber) {
                post(postedNumber, posted);
            }
            var waited = Duration.ofNanos(System.nanoTime() - start);
            if (waited.compareTo(limit) > 0 || Thread.currentThread().isInterrupted()) {
                throw new OperatorException(failure("no response from " + peer + " through the Temporal server after "
                        + waited.toSeconds() + " s"));
            }
            var next = SHORTEST_PAUSE.plus(waited.dividedBy(4));
            pause.accept(next.compareTo(LONGEST_PAUSE) < 0 ? next : LONGEST_PAUSE);
        }
    }

    /** Returns empty if the activity is not running or the server is briefly unavailable. */
    private Optional<Payload> read() {
        try {
            var workflow = client.getWorkflowServiceStubs()
                    .blockingStub()
                    .withOption(Uncompressed.OPTION, true)
                    .describeWorkflowExecution(DescribeWorkflowExecutionRequest.newBuilder()
                            .setNamespace(client.getOptions().getNamespace())
                            .setExecution(execution)
                            .build());
            if (workflow.getWorkflowExecutionInfo().getStatus()
                    != WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING) {
                throw new ClosedException();
            }
            var started = workflow.getPendingActivitiesList().stream()
                    .filter(pending -> pending.getState() == PendingActivityState.PENDING_ACTIVITY_STATE_STARTED)
                    .findFirst();
            started.ifPresent(pending -> activity = pending.getActivityId());
            return started.map(pending -> pending.getHeartbeatDetails().getPayloadsList().stream()
                    .findFirst()
                    .orElse(Payload.getDefaultInstance()));
        } catch (StatusRuntimeException e) {
            requireTransient(e);
            return Optional.empty();
        }
    }

    private static long number(Payload message) {
        var text = message.getMetadataOrDefault(NUMBER, ByteString.EMPTY).toStringUtf8();
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    private static void requireTransient(StatusRuntimeException e) {
        var code = e.getStatus().getCode();
        if (code == Status.Code.NOT_FOUND) {
            throw new ClosedException();
        }
        if (!TRANSIENT.contains(code)) {
            throw new OperatorException(failure("the Temporal server responded with " + e.getMessage()), e);
        }
    }

    private static Failure failure(String why) {
        return new Failure(
                FailureKind.HOST_UNREACHABLE,
                "transfer the file",
                "",
                why,
                "check the worker and the Temporal server, then run the command again");
    }
}
