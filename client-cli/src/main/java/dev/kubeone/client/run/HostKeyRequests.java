package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.HostKeysAnswer;
import dev.kubeone.model.messages.HostKeysRequest;
import dev.kubeone.workflows.contract.HostKeysWorkflow;
import dev.kubeone.workflows.contract.Names;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads and records the keys of unknown hosts through a worker. */
public final class HostKeyRequests {
    private static final String ACTION = "check host keys";
    private static final Duration LONGEST = Duration.ofMinutes(2);
    private static final Duration STEP = Duration.ofSeconds(2);

    private final Server server;

    public HostKeyRequests(Server server) {
        this.server = server;
    }

    /**
     * Returns the keys that are unknown after the confirmed ones are recorded.
     *
     * @param awaitsWorker whether to wait for a worker if none is running
     * @return empty if the worker is a version without this request, or if no worker is running and none is awaited
     */
    public Optional<HostKeysAnswer> send(String cluster, HostKeysRequest request, boolean awaitsWorker) {
        var workflow =
                WorkflowStub.fromTyped(server.client().newWorkflowStub(HostKeysWorkflow.class, options(cluster)));
        var execution = workflow.start(request);
        for (var waited = Duration.ZERO; waited.compareTo(LONGEST) < 0; waited = waited.plus(STEP)) {
            try {
                return Optional.of(workflow.getResult(STEP.toSeconds(), TimeUnit.SECONDS, HostKeysAnswer.class));
            } catch (WorkflowFailedException cause) {
                throw TemporalFailures.explain(ACTION, cluster, cause);
            } catch (TimeoutException stillOpen) {
                if (isUnserved(execution, awaitsWorker || waited.isZero())) {
                    workflow.terminate("no worker serves the request");
                    return Optional.empty();
                }
            }
        }
        throw new OperatorException(
                FailureKind.HOST_UNREACHABLE,
                ACTION,
                cluster,
                "no worker responded within " + LONGEST.toSeconds() + " s",
                "check that a worker is running: kubeone-client local status");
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

    // The workflow times out with the client, so that an abandoned request is not executed later.
    private WorkflowOptions options(String cluster) {
        return WorkflowOptions.newBuilder()
                .setWorkflowId(Names.hostKeysWorkflow(cluster, UUID.randomUUID().toString()))
                .setTaskQueue(server.taskQueue())
                .setWorkflowExecutionTimeout(LONGEST)
                .setStaticSummary("Check the host keys of " + cluster)
                .build();
    }
}
