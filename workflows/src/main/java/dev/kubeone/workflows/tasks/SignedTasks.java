package dev.kubeone.workflows.tasks;

import com.google.protobuf.ByteString;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.trust.Recent;
import dev.kubeone.workflows.trust.Vouchers;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryReverseRequest;
import io.temporal.client.WorkflowClient;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Verifies the codes of {@link TaskSigning} in a run's history, and in the histories that the run depends on. */
public final class SignedTasks {

    /** In batches of events. Usually, few are new. */
    private static final int FIRST_PAGE = 8;

    private static final int LATER_PAGES = 200;

    private final WorkflowClient client;
    private final Vouchers vouchers;
    private final Instant since;
    private final Map<String, Verified> runs = Recent.atMost(200);

    /** @param since when the worker began to sign; earlier events are those of earlier releases */
    public SignedTasks(WorkflowClient client, Vouchers vouchers, Instant since) {
        this.client = client;
        this.vouchers = vouchers;
        this.since = since;
    }

    /** How far a history has been read. */
    private static final class Verified {
        final Map<Long, String> activities = new HashMap<>();
        Optional<WorkflowExecution> parent = Optional.empty();
        long lastEvent;
    }

    /**
     * Reads only the events that are new since the last call.
     *
     * @throws OperatorException of kind CREDENTIALS if another process has completed a task
     */
    public synchronized void require(WorkflowExecution run) {
        var isNew = !runs.containsKey(run.getRunId());
        try {
            var parent = own(run).parent;
            if (isNew) {
                parent.ifPresent(this::requireParent);
            }
        } catch (RuntimeException unverified) {
            runs.remove(run.getRunId());
            throw unverified;
        }
    }

    private void requireParent(WorkflowExecution parent) {
        own(parent).parent.ifPresent(this::requireParent);
    }

    private Verified own(WorkflowExecution run) {
        var known = runs.computeIfAbsent(run.getRunId(), any -> new Verified());
        for (var event : eventsAfter(known.lastEvent, run)) {
            if (event.hasActivityTaskScheduledEventAttributes()) {
                known.activities.put(
                        event.getEventId(),
                        event.getActivityTaskScheduledEventAttributes().getActivityId());
            }
            if (Instant.ofEpochSecond(
                            event.getEventTime().getSeconds(),
                            event.getEventTime().getNanos())
                    .isAfter(since)) {
                verify(run, event, known);
            }
            known.lastEvent = event.getEventId();
        }
        return known;
    }

    private void verify(WorkflowExecution run, HistoryEvent event, Verified known) {
        switch (event.getAttributesCase()) {
            case WORKFLOW_EXECUTION_STARTED_EVENT_ATTRIBUTES -> {
                var start = event.getWorkflowExecutionStartedEventAttributes();
                if (!start.getContinuedExecutionRunId().isEmpty()) {
                    own(run.toBuilder()
                            .setRunId(start.getContinuedExecutionRunId())
                            .build());
                }
                known.parent = Optional.of(start.getParentWorkflowExecution())
                        .filter(any -> start.hasParentWorkflowExecution());
            }
            case WORKFLOW_TASK_COMPLETED_EVENT_ATTRIBUTES -> {
                var task = event.getWorkflowTaskCompletedEventAttributes();
                signed(run, task.getIdentity(), TaskSigning.workflowTask(run.getRunId(), task.getStartedEventId()));
            }
            case ACTIVITY_TASK_COMPLETED_EVENT_ATTRIBUTES -> {
                var task = event.getActivityTaskCompletedEventAttributes();
                signed(run, task.getIdentity(), activity(run, known, task.getScheduledEventId()));
            }
            case ACTIVITY_TASK_FAILED_EVENT_ATTRIBUTES -> {
                var task = event.getActivityTaskFailedEventAttributes();
                signed(run, task.getIdentity(), TaskSigning.failed(activity(run, known, task.getScheduledEventId())));
            }
            case CHILD_WORKFLOW_EXECUTION_COMPLETED_EVENT_ATTRIBUTES ->
                own(event.getChildWorkflowExecutionCompletedEventAttributes().getWorkflowExecution());
            case CHILD_WORKFLOW_EXECUTION_FAILED_EVENT_ATTRIBUTES ->
                own(event.getChildWorkflowExecutionFailedEventAttributes().getWorkflowExecution());
            default -> {
                // The server records the others itself, or they follow from a workflow task.
            }
        }
    }

    private static String activity(WorkflowExecution run, Verified known, long scheduledEvent) {
        return TaskSigning.activity(run.getRunId(), known.activities.getOrDefault(scheduledEvent, ""));
    }

    private void signed(WorkflowExecution run, String identity, String task) {
        if (!vouchers.accepts(task, TaskSigning.code(identity))) {
            throw refused(run, "a process without the local worker's key has completed one of its tasks");
        }
    }

    private Collection<HistoryEvent> eventsAfter(long last, WorkflowExecution run) {
        var events = new ArrayDeque<HistoryEvent>();
        var request = GetWorkflowExecutionHistoryReverseRequest.newBuilder()
                .setNamespace(client.getOptions().getNamespace())
                .setExecution(run)
                .setMaximumPageSize(FIRST_PAGE);
        try {
            do {
                var page = client.getWorkflowServiceStubs()
                        .blockingStub()
                        .getWorkflowExecutionHistoryReverse(request.build());
                var all = page.getHistory().getEventsList();
                all.stream().filter(event -> event.getEventId() > last).forEach(events::addFirst);
                var more = all.stream().allMatch(event -> event.getEventId() > last + 1);
                request.setMaximumPageSize(LATER_PAGES)
                        .setNextPageToken(more ? page.getNextPageToken() : ByteString.EMPTY);
            } while (!request.getNextPageToken().isEmpty());
        } catch (StatusRuntimeException e) {
            throw e.getStatus().getCode() == Status.Code.NOT_FOUND ? refused(run, "its history was deleted") : e;
        }
        return events;
    }

    private static OperatorException refused(WorkflowExecution run, String why) {
        return FailureKind.CREDENTIALS.error(
                "verify the run's history",
                run.getWorkflowId(),
                why,
                "stop any other worker that polls the local server; if the run is open, terminate it with"
                        + " kubeone-client cancel CLUSTER --now --reason TEXT; then run the command again");
    }
}
