package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.messages.HostKeysAnswer;
import dev.kubeone.model.messages.HostKeysRequest;
import dev.kubeone.workflows.trust.WorkflowTypes;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.history.v1.HistoryEvent;
import java.time.Duration;
import java.util.Optional;

/** Reads and records the keys of unknown hosts through a worker. */
public record HostKeyRequests(Server server) {
    private static final Duration STEP = Duration.ofSeconds(2);

    /**
     * Returns the keys that are unknown after the confirmed ones are recorded.
     *
     * @param awaitsWorker whether to wait for a worker if none is running
     * @return empty if the worker is a version without this request, or if no worker is running and none is awaited
     */
    public Optional<HostKeysAnswer> send(String cluster, HostKeysRequest request, boolean awaitsWorker) {
        var started = WorkerRequest.start(server, WorkflowTypes.HOST_KEYS, "check host keys", cluster, request);
        for (var waited = Duration.ZERO; waited.compareTo(started.limit()) < 0; waited = waited.plus(STEP)) {
            var answer = started.result(HostKeysAnswer.class, STEP);
            if (answer.isPresent()) {
                return answer;
            }
            if (isUnserved(started.stub().getExecution(), awaitsWorker || waited.isZero())) {
                started.stub().terminate("no worker serves the request");
                return Optional.empty();
            }
        }
        throw started.unanswered();
    }

    /** A worker fails the task of a workflow type that it does not have. */
    private boolean isUnserved(WorkflowExecution execution, boolean awaitsWorker) {
        var events = server.client()
                .fetchHistory(execution.getWorkflowId(), execution.getRunId())
                .getEvents();
        return events.stream().noneMatch(HistoryEvent::hasWorkflowTaskCompletedEventAttributes)
                && (events.stream().anyMatch(HistoryEvent::hasWorkflowTaskFailedEventAttributes)
                        || (!awaitsWorker
                                && events.stream().noneMatch(HistoryEvent::hasWorkflowTaskStartedEventAttributes)));
    }
}
