package dev.kubeone.client.run;

import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.HistoryEventFilterType;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Follows the chain of executions of a long run that continued as new. Users see the chain as one run. */
final class RunParts {
    private RunParts() {}

    /** Returns the next execution in the chain, if there is one. */
    static Optional<WorkflowStub> next(WorkflowClient client, WorkflowExecution part) {
        return client
                .getWorkflowServiceStubs()
                .blockingStub()
                .getWorkflowExecutionHistory(GetWorkflowExecutionHistoryRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setExecution(part)
                        .setHistoryEventFilterType(HistoryEventFilterType.HISTORY_EVENT_FILTER_TYPE_CLOSE_EVENT)
                        .build())
                .getHistory()
                .getEventsList()
                .stream()
                .filter(HistoryEvent::hasWorkflowExecutionContinuedAsNewEventAttributes)
                .map(event -> event.getWorkflowExecutionContinuedAsNewEventAttributes()
                        .getNewExecutionRunId())
                .map(run -> client.newUntypedWorkflowStub(
                        WorkflowTargetOptions.newBuilder()
                                .setWorkflowId(part.getWorkflowId())
                                .setRunId(run)
                                .build(),
                        Optional.empty()))
                .findFirst();
    }

    /** Returns the events of each retained execution up to the given one, oldest first. */
    static List<List<HistoryEvent>> histories(WorkflowClient client, WorkflowExecution last) {
        var parts = new ArrayList<List<HistoryEvent>>();
        for (var run = last.getRunId(); parts.isEmpty() || !run.isEmpty(); ) {
            try {
                var events = client.fetchHistory(last.getWorkflowId(), run).getEvents();
                parts.add(0, events);
                run = events.get(0).getWorkflowExecutionStartedEventAttributes().getContinuedExecutionRunId();
            } catch (WorkflowNotFoundException forgotten) {
                if (parts.isEmpty()) {
                    throw forgotten;
                }
                return parts;
            }
        }
        return parts;
    }
}
