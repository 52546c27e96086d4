package dev.kubeone.workflows.trust;

import dev.kubeone.workflows.payloads.LargePayloads;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.history.v1.WorkflowExecutionStartedEventAttributes;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.common.converter.DataConverter;
import java.time.Instant;

/**
 * The first event of a workflow's history, as the Temporal server recorded it.
 *
 * @param event contains the signed input bytes, resolved from the payload store if necessary
 */
public record RunStart(WorkflowExecutionStartedEventAttributes event, Instant time, DataConverter converter) {
    /** @throws io.grpc.StatusRuntimeException if the server does not respond, or no longer has the history */
    public static RunStart read(WorkflowClient client, String workflow, String run) {
        var options = client.getOptions();
        var first = client.getWorkflowServiceStubs()
                .blockingStub()
                .getWorkflowExecutionHistory(GetWorkflowExecutionHistoryRequest.newBuilder()
                        .setNamespace(options.getNamespace())
                        .setExecution(WorkflowExecution.newBuilder()
                                .setWorkflowId(workflow)
                                .setRunId(run))
                        .setMaximumPageSize(1)
                        .build())
                .getHistory()
                .getEvents(0);
        var started = first.getWorkflowExecutionStartedEventAttributes();
        return new RunStart(
                started.toBuilder()
                        .setInput(LargePayloads.resolved(started.getInput(), options.getDataConverter()))
                        .build(),
                Instant.ofEpochSecond(first.getEventTime().getSeconds()),
                options.getDataConverter());
    }

    /** A worker completes no activity of a run whose signature it refuses. */
    public static boolean accepted(WorkflowClient client, String workflow, String run) {
        return client.streamHistory(workflow, run).anyMatch(HistoryEvent::hasActivityTaskCompletedEventAttributes);
    }

    public String type() {
        return event.getWorkflowType().getName();
    }

    String taskQueue() {
        return event.getTaskQueue().getName();
    }

    /** Whether this history continues an earlier one of the same run. */
    public boolean continued() {
        return !event.getContinuedExecutionRunId().isEmpty();
    }

    /** @throws NotProvenException if the workflow was started without an input */
    public <T> T input(Class<T> type) {
        if (event.getInput().getPayloadsCount() == 0) {
            throw new NotProvenException("the workflow was started without input");
        }
        return converter.fromPayload(event.getInput().getPayloads(0), type, type);
    }
}
