package dev.kubeone.client.run;

import dev.kubeone.client.console.Pause;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.fleet.Survey;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.workflows.connection.Pollers;
import dev.kubeone.workflows.connection.ServerFailures;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunEnd;
import dev.kubeone.workflows.contract.StartCommand;
import io.grpc.StatusRuntimeException;
import io.temporal.api.enums.v1.HistoryEventFilterType;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowStub;
import io.temporal.common.converter.DataConverter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A run on a Temporal server. */
public final class TemporalRun implements RunSource {
    private static final String NO_WORKER = "no worker is responding";
    private static final long RESULT_SECONDS = 3;
    private static final long CLOSING_SECONDS = 60;
    private static final long LONG_MS = 10_000;
    private static final int REPLAY_QUERIES = 7;

    private final WorkflowClient client;
    private volatile WorkflowStub stub;
    private volatile boolean queried;
    private @Nullable CompletableFuture<RunStatus> end;

    TemporalRun(WorkflowClient client, WorkflowStub stub) {
        this.client = client;
        this.stub = stub;
    }

    /** Includes the progress of long-running steps, which takes one additional request. */
    @Override
    public RunSnapshot snapshot() {
        var snapshot = queryState();
        var longAgo = System.currentTimeMillis() - LONG_MS;
        return snapshot.status().filter(status -> isBusySince(status, longAgo)).isPresent()
                ? withHeartbeats(snapshot)
                : snapshot;
    }

    /**
     * For commands that query only once. A new worker must replay the run before it responds, which can outlast a query, so
     * the query is repeated while the server lists a worker. Includes the progress of running steps.
     */
    public RunSnapshot awaitSnapshot() {
        var snapshot = queryState();
        for (var query = 1; query < REPLAY_QUERIES && snapshot.silence().equals(NO_WORKER) && polled(); query++) {
            snapshot = queryState();
        }
        return withHeartbeats(snapshot);
    }

    private boolean polled() {
        try {
            return Pollers.any(client, stub.describe().getTaskQueue());
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            // The in-memory server does not list workers. The snapshot already reports that none has responded.
            return false;
        }
    }

    private static boolean isBusySince(RunStatus status, long atMs) {
        return status.steps().stream().anyMatch(step -> step.state() == StepState.RUNNING && step.startedAtMs() < atMs);
    }

    private RunSnapshot queryState() {
        try {
            var finished = queried ? Optional.<RunStatus>empty() : resultIfFinished();
            queried = true;
            var status = finished.orElseGet(() -> stub.query("status", RunStatus.class));
            return status.continued() && followContinuation() ? queryState() : RunSnapshot.answered(status);
        } catch (WorkflowNotFoundException cause) {
            throw noSuchRun(cause);
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            return withoutWorker();
        }
    }

    /** A worker would have to replay the history of a finished run for each query. */
    private Optional<RunStatus> resultIfFinished() {
        return describe().state().open() ? Optional.empty() : result();
    }

    /** Switches to the next execution of a run that continued as new. Returns false if there is none. */
    private boolean followContinuation() {
        var next = RunParts.next(client, stub.getExecution());
        next.ifPresent(found -> stub = found);
        return next.isPresent();
    }

    /** Returns a snapshot that includes the progress of running steps, which takes one additional request. */
    public RunSnapshot snapshotWithHeartbeats() {
        return withHeartbeats(queryState());
    }

    private RunSnapshot withHeartbeats(RunSnapshot snapshot) {
        return snapshot.status()
                .filter(status -> status.state() == RunState.RUNNING)
                .map(status -> RunSnapshot.answered(heartbeats().into(status)))
                .orElse(snapshot);
    }

    private StepHeartbeats heartbeats() {
        try {
            return new StepHeartbeats(stub.describe().getRawDescription().getPendingActivitiesList(), converter());
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            // Return the status even if the heartbeats are unavailable.
            return new StepHeartbeats(List.of(), converter());
        }
    }

    private DataConverter converter() {
        return client.getOptions().getDataConverter();
    }

    // Keep the polling interval even if the run has closed while its worker still reports an earlier state.
    @Override
    public void rest(Duration longest) {
        if (end == null) {
            end = stub.getResultAsync(RunStatus.class);
        }
        if (end.isDone()) {
            Pause.of(longest);
            return;
        }
        try {
            end.get(longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException next) {
            // The next poll reports the outcome of the run.
            return;
        } catch (InterruptedException woken) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean closed() {
        return end != null && end.isDone();
    }

    @Override
    public Optional<Plan> plan() {
        try {
            return Optional.ofNullable(stub.query("plan", Plan.class));
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            return Optional.empty();
        }
    }

    /** Waits until the server has closed a run that already reported a final state, so that another run can start. */
    public void awaitClosed() {
        try {
            stub.getResult(CLOSING_SECONDS, TimeUnit.SECONDS, RunStatus.class);
        } catch (WorkflowFailedException closed) {
            // The run closed without a result, which also releases the lock.
            return;
        } catch (TimeoutException cause) {
            throw FailureKind.HELD_BY_ANOTHER_RUN.error(
                    "wait for the run to finish",
                    "",
                    "timed out after " + CLOSING_SECONDS + " s",
                    "check that a worker is running (kubeone-client local status), then try again",
                    cause);
        }
    }

    /** Reads the result of a finished run from the server, without a worker. Returns empty if it is unavailable. */
    Optional<RunStatus> result() {
        try {
            return Optional.ofNullable(stub.getResult(RESULT_SECONDS, TimeUnit.SECONDS, RunStatus.class));
        } catch (WorkflowFailedException closed) {
            return RunEnd.status(closed);
        } catch (WorkflowException | StatusRuntimeException | TimeoutException unanswered) {
            return Optional.empty();
        }
    }

    /** Returns the IDs of running steps. An activity that has not sent a heartbeat is listed by its type. */
    public List<String> runningSteps() {
        return stub.describe().getRawDescription().getPendingActivitiesList().stream()
                .map(activity -> StepHeartbeats.step(activity, converter())
                        .orElseGet(() -> activity.getActivityType().getName()))
                .sorted()
                .toList();
    }

    /**
     * Terminates the run on the server, regardless of the state of its worker.
     *
     * @param reason the user and the reason, which are recorded in the history
     */
    public void terminate(String reason) {
        stub.terminate(reason);
    }

    /** Returns the step retries and their causes, or an empty list if the server does not respond. */
    public List<Retry> retries() {
        try {
            return RunParts.histories(client, stub.getExecution()).stream()
                    .flatMap(events -> Retries.in(events, converter()).stream())
                    .toList();
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            // The steps can still be shown without their retries.
            return List.of();
        }
    }

    public StartCommand command() {
        return StartCommand.of(stub.describe());
    }

    /** Returns the server's description. Throws if the server does not respond or the run does not exist. */
    public RunDescription describe() {
        try {
            var described = stub.describe();
            return described.getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_CONTINUED_AS_NEW
                            && followContinuation()
                    ? describe()
                    : RunDescription.of(described);
        } catch (WorkflowNotFoundException cause) {
            throw noSuchRun(cause);
        }
    }

    // The server retains the result of a finished run, so no worker is needed to read it.
    private RunSnapshot withoutWorker() {
        try {
            var server = describe();
            if (server.state().open()) {
                return RunSnapshot.silent(whyNoWorker(), server);
            }
            return result().map(RunSnapshot::answered).orElseGet(() -> RunSnapshot.silent(ending(server), server));
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            return RunSnapshot.silent("the Temporal server is not responding", null);
        }
    }

    private String whyNoWorker() {
        var site = Names.siteOf(stub.describe().getTaskQueue());
        return site.isEmpty() || polled() ? NO_WORKER : Survey.offline(site);
    }

    private String ending(RunDescription server) {
        return switch (server.state()) {
            case TERMINATED -> "the run was terminated" + reason();
            case TIMED_OUT -> "the run timed out";
            case CANCELED -> "the run was cancelled on the Temporal server";
            default -> "the run failed unexpectedly";
        };
    }

    /** Returns the termination reason from the last history event. */
    private String reason() {
        var reason = client
                .getWorkflowServiceStubs()
                .blockingStub()
                .getWorkflowExecutionHistory(GetWorkflowExecutionHistoryRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setExecution(stub.getExecution())
                        .setHistoryEventFilterType(HistoryEventFilterType.HISTORY_EVENT_FILTER_TYPE_CLOSE_EVENT)
                        .build())
                .getHistory()
                .getEventsList()
                .stream()
                .filter(HistoryEvent::hasWorkflowExecutionTerminatedEventAttributes)
                .map(event ->
                        event.getWorkflowExecutionTerminatedEventAttributes().getReason())
                .findFirst()
                .orElse("");
        return reason.isEmpty() ? "" : " (" + reason + ")";
    }

    static OperatorException noSuchRun(WorkflowNotFoundException cause) {
        if (cause.getCause() instanceof StatusRuntimeException reported && ServerFailures.noSuchNamespace(reported)) {
            return ServerFailures.of("", reported);
        }
        return FailureKind.USAGE.error(
                "find the run",
                cause.getExecution().getWorkflowId(),
                "the run does not exist on the Temporal server",
                "list the existing runs: kubeone-client list",
                cause);
    }
}
