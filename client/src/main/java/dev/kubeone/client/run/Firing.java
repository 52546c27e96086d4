package dev.kubeone.client.run;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.RunEnd;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowClient;
import io.temporal.common.converter.DataConverter;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one firing of a schedule. It is read from the history and requires no worker.
 *
 * @param outcome the final state of the run (a {@link RunState}); RUNNING while in progress, SKIPPED if another run had
 *     locked the cluster, or UNKNOWN if the server no longer has the history
 * @param message the details, or ""
 * @param failureKind null unless the run failed or was refused
 */
public record Firing(
        String workflowId,
        String outcome,
        String message,
        @Nullable FailureKind failureKind) {
    static Firing read(WorkflowClient client, WorkflowExecution firing) {
        var id = firing.getWorkflowId();
        try {
            var events = client.streamHistory(id, firing.getRunId()).toList();
            return of(id, events, client.getOptions().getDataConverter());
        } catch (StatusRuntimeException failed) {
            if (failed.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw failed;
            }
            return new Firing(id, "UNKNOWN", "the Temporal server no longer has its history", null);
        }
    }

    private static Firing of(String id, List<HistoryEvent> events, DataConverter converter) {
        var last = events.get(events.size() - 1);
        return switch (last.getEventType()) {
            case EVENT_TYPE_WORKFLOW_EXECUTION_COMPLETED -> {
                var result = last.getWorkflowExecutionCompletedEventAttributes().getResult();
                var run = runOf(events, converter);
                var outcome = run.map(status -> status.state().name()).orElse("SKIPPED");
                var message = first(result, String.class, converter);
                yield new Firing(id, outcome, message.equalsIgnoreCase(outcome.replace('_', ' ')) ? "" : message, null);
            }
            case EVENT_TYPE_WORKFLOW_EXECUTION_FAILED ->
                failed(
                        id,
                        converter.failureToException(
                                last.getWorkflowExecutionFailedEventAttributes().getFailure()));
            case EVENT_TYPE_WORKFLOW_EXECUTION_TERMINATED,
                    EVENT_TYPE_WORKFLOW_EXECUTION_CANCELED,
                    EVENT_TYPE_WORKFLOW_EXECUTION_TIMED_OUT ->
                new Firing(id, RunState.CANCELLED.name(), "the run was stopped on the Temporal server", null);
            default -> new Firing(id, RunState.RUNNING.name(), "", null);
        };
    }

    /** Returns the last run, unless only an earlier one has something to report. */
    private static Optional<RunStatus> runOf(List<HistoryEvent> events, DataConverter converter) {
        return events.stream()
                .filter(HistoryEvent::hasChildWorkflowExecutionCompletedEventAttributes)
                .map(event -> event.getChildWorkflowExecutionCompletedEventAttributes()
                        .getResult())
                .map(result -> first(result, RunStatus.class, converter))
                .reduce((reconcile, patch) ->
                        reconcile.failure() != null && patch.failure() == null ? reconcile : patch);
    }

    private static Firing failed(String id, RuntimeException thrown) {
        var failure = FailureCodec.decode(thrown);
        var kind = failure.map(Failure::kind).orElse(FailureKind.RUNTIME);
        var state = RunEnd.status(thrown)
                .map(RunStatus::state)
                .orElse(kind == FailureKind.REFUSED_BY_GUARD ? RunState.REFUSED : RunState.FAILED);
        var cause = thrown.getCause() == null ? thrown : thrown.getCause();
        return new Firing(
                id, state.name(), failure.map(Failure::sentence).orElse(String.valueOf(cause.getMessage())), kind);
    }

    private static <T> T first(Payloads payloads, Class<T> type, DataConverter converter) {
        return converter.fromPayload(payloads.getPayloads(0), type, type);
    }
}
