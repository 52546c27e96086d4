package dev.kubeone.client.run;

import dev.kubeone.client.console.Pause;
import dev.kubeone.client.text.Retry;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.workflows.connection.ServerFailures;
import dev.kubeone.workflows.contract.RunEnd;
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
    private static final String NO_WORKER = "no worker answers";
    private static final long RESULT_SECONDS = 3;
    private static final long CLOSING_SECONDS = 60;
    private static final long LONG_MS = 10_000;

    private final WorkflowClient client;
    private volatile WorkflowStub stub;
    private @Nullable CompletableFuture<RunStatus> end;

    TemporalRun(WorkflowClient client, WorkflowStub stub) {
        this.client = client;
        this.stub = stub;
    }

    /** Steps that take long say how far they are; that is one question more. */
    @Override
    public RunSnapshot look() {
        var look = lookAtState();
        var longAgo = System.currentTimeMillis() - LONG_MS;
        return look.status().filter(status -> isBusySince(status, longAgo)).isPresent() ? withHeartbeats(look) : look;
    }

    private static boolean isBusySince(RunStatus status, long atMs) {
        return status.steps().stream().anyMatch(step -> step.state() == StepState.RUNNING && step.startedAtMs() < atMs);
    }

    private RunSnapshot lookAtState() {
        try {
            var status = stub.query("status", RunStatus.class);
            return status.continued() && wentOn() ? lookAtState() : RunSnapshot.answered(status);
        } catch (WorkflowNotFoundException cause) {
            throw noSuchRun(cause);
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            return withoutWorker();
        }
    }

    /** Follows a run that went on in a new history; false if the server does not know of that. */
    private boolean wentOn() {
        var next = RunParts.next(client, stub.getExecution());
        next.ifPresent(found -> stub = found);
        return next.isPresent();
    }

    /** A look that also tells what running steps say of themselves; asks the server one question more. */
    public RunSnapshot lookWithHeartbeats() {
        return withHeartbeats(lookAtState());
    }

    private RunSnapshot withHeartbeats(RunSnapshot look) {
        return look.status()
                .filter(status -> status.state() == RunState.RUNNING)
                .map(status -> RunSnapshot.answered(heartbeats().into(status)))
                .orElse(look);
    }

    private StepHeartbeats heartbeats() {
        try {
            return new StepHeartbeats(stub.describe().getRawDescription().getPendingActivitiesList(), converter());
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            // The status is known; that steps are silent is no reason to withhold it.
            return new StepHeartbeats(List.of(), converter());
        }
    }

    private DataConverter converter() {
        return client.getOptions().getDataConverter();
    }

    // Where the run has ended and its worker still tells another state, the looks must keep their distance.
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
            // The next look tells what became of the run.
            return;
        } catch (InterruptedException woken) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Optional<Plan> plan() {
        try {
            return Optional.ofNullable(stub.query("plan", Plan.class));
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            return Optional.empty();
        }
    }

    /** Returns when the server knows that the run is over, so that another may start; it has come to its end already. */
    public void awaitClosed() {
        try {
            stub.getResult(CLOSING_SECONDS, TimeUnit.SECONDS, RunStatus.class);
        } catch (WorkflowFailedException closed) {
            // It ended in another way than by its own result: over it is.
            return;
        } catch (TimeoutException cause) {
            throw new OperatorException(
                    new Failure(
                            FailureKind.HELD_BY_ANOTHER_RUN,
                            "end the run",
                            "",
                            "it is not over after " + CLOSING_SECONDS + " s",
                            "see that a worker runs (kubeone-client local status), then try again"),
                    cause);
        }
    }

    /** What a run that is over gave back; the server keeps it, no worker is asked. Empty if there is none to be had. */
    Optional<RunStatus> result() {
        try {
            return Optional.ofNullable(stub.getResult(RESULT_SECONDS, TimeUnit.SECONDS, RunStatus.class));
        } catch (WorkflowFailedException closed) {
            return RunEnd.status(closed);
        } catch (WorkflowException | StatusRuntimeException | TimeoutException unanswered) {
            return Optional.empty();
        }
    }

    /** Ids of steps that workers are carrying out, as far as they have said so; by type where they have not. */
    public List<String> runningSteps() {
        return stub.describe().getRawDescription().getPendingActivitiesList().stream()
                .map(activity -> StepHeartbeats.step(activity, converter())
                        .orElseGet(() -> activity.getActivityType().getName()))
                .sorted()
                .toList();
    }

    /**
     * Ends the run on the server, whatever its worker does.
     *
     * @param reason who, and why: it stays in the history
     */
    public void terminate(String reason) {
        stub.terminate(reason);
    }

    /** Which steps were tried again, and why; empty where the server does not answer. */
    public List<Retry> retries() {
        try {
            return RunParts.histories(client, stub.getExecution()).stream()
                    .flatMap(events -> Retries.in(events, converter()).stream())
                    .toList();
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            // The steps themselves are known; that nobody tells of their tries is no reason to withhold them.
            return List.of();
        }
    }

    /** What the server knows; throws if it does not answer or knows no such run. */
    public RunDescription describe() {
        try {
            var described = stub.describe();
            return described.getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_CONTINUED_AS_NEW
                            && wentOn()
                    ? describe()
                    : RunDescription.of(described);
        } catch (WorkflowNotFoundException cause) {
            throw noSuchRun(cause);
        }
    }

    // The server keeps the result of a run that is over; no worker is needed to read it.
    private RunSnapshot withoutWorker() {
        try {
            var server = describe();
            if (server.state().open()) {
                return RunSnapshot.silent(NO_WORKER, server);
            }
            return result().map(RunSnapshot::answered).orElseGet(() -> RunSnapshot.silent(ending(server), server));
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            return RunSnapshot.silent("the Temporal server does not answer", null);
        }
    }

    private String ending(RunDescription server) {
        return switch (server.state()) {
            case TERMINATED -> "the run was terminated" + reason();
            case TIMED_OUT -> "the run ran out of time";
            case CANCELED -> "the run was cancelled from outside";
            default -> "the run broke off";
        };
    }

    /** Why somebody terminated it, as the last event of its history says. */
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

    private OperatorException noSuchRun(WorkflowNotFoundException cause) {
        if (cause.getCause() instanceof StatusRuntimeException said && ServerFailures.noSuchNamespace(said)) {
            return ServerFailures.of("", said);
        }
        return new OperatorException(
                new Failure(
                        FailureKind.USAGE,
                        "find the run",
                        cause.getExecution().getWorkflowId(),
                        "the Temporal server knows no such run",
                        "see which there are: kubeone-client list"),
                cause);
    }
}
