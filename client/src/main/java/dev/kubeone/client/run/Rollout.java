package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.run.RunState;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunAttributes;
import dev.kubeone.workflows.contract.RunEnd;
import dev.kubeone.workflows.contract.StartCommand;
import dev.kubeone.workflows.trust.WorkflowTypes;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import io.temporal.failure.TerminatedFailure;
import java.util.Map;
import java.util.Optional;

/** A fleet's rollout on a Temporal server. */
public final class Rollout {
    private final String fleet;
    private final WorkflowStub stub;

    private Rollout(Server server, String fleet, WorkflowExecution execution) {
        this.fleet = fleet;
        var target = WorkflowTargetOptions.newBuilder()
                .setWorkflowId(execution.getWorkflowId())
                .setRunId(execution.getRunId());
        this.stub = server.client().newUntypedWorkflowStub(target.build(), Optional.empty());
    }

    /** @throws OperatorException if the fleet has an open rollout, or the server cannot run one */
    public static Rollout start(Server server, FleetRequest request, StartCommand command) {
        var type = WorkflowTypes.FLEET;
        var what = "start a rollout of " + request.name();
        var queue = server.at(request.site()).taskQueue();
        if (!server.complete()) {
            throw FailureKind.USAGE.error(
                    what, "", "the in-process test server does not list workers", "use a real Temporal server");
        }
        RolloutSize.requireFits(request, what);
        var plain = WorkflowOptions.newBuilder()
                .setWorkflowId(type.newId(request.name(), request))
                .setTaskQueue(queue)
                .setMemo(Map.of(StartCommand.MEMO, command))
                .setStaticSummary((request.planOnly() ? "Plan to " : "Rollout: ")
                        + request.kind().verb() + " fleet " + request.name() + " with "
                        + Count.of(request.clusters().size(), "cluster"))
                .build();
        try {
            return new Rollout(
                    server,
                    request.name(),
                    SearchColumns.start(
                            plain,
                            RunAttributes.ofRollout(request.kind()),
                            options -> server.client()
                                    .newUntypedWorkflowStub(type.type(), options)
                                    .start(request)));
        } catch (WorkflowExecutionAlreadyStarted open) {
            throw FailureKind.HELD_BY_ANOTHER_RUN.error(
                    what,
                    "",
                    "the fleet has an open rollout",
                    "follow it with kubeone-client fleet watch " + request.name()
                            + "; to use edited manifests, first run kubeone-client fleet cancel "
                            + request.name(),
                    open);
        }
    }

    /** @throws OperatorException of kind USAGE if the fleet has no rollout */
    public static Rollout latest(Server server, String fleet) {
        try {
            var latest =
                    server.client().newUntypedWorkflowStub(Names.rollout(fleet)).describe();
            server.requireSameHosts("rollout", fleet, latest.getTaskQueue());
            return new Rollout(server, fleet, latest.getExecution());
        } catch (WorkflowNotFoundException none) {
            throw FailureKind.USAGE.error(
                    "find the rollout",
                    fleet,
                    "the fleet has no rollout on the Temporal server",
                    "check the name in the fleet file, or start one: kubeone-client fleet apply -f FILE",
                    none);
        }
    }

    public StartCommand command() {
        return StartCommand.of(stub.describe());
    }

    public String fleet() {
        return fleet;
    }

    public WorkflowExecution execution() {
        return stub.getExecution();
    }

    /**
     * Returns empty if the server or the worker does not respond.
     *
     * @throws OperatorException if the rollout closed without a status, such as when it was refused or terminated
     */
    public Optional<RolloutStatus> status() {
        try {
            if (stub.describe().getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING) {
                var status = stub.query("status", RolloutStatus.class);
                if (!status.state().over()) {
                    return Optional.of(status);
                }
            }
            return Optional.of(stub.getResult(RolloutStatus.class));
        } catch (WorkflowFailedException failed) {
            var cancelled = RunEnd.status(failed, RolloutStatus.class);
            if (cancelled.isPresent()) {
                return cancelled;
            }
            throw failed.getCause() instanceof TerminatedFailure
                    ? FailureKind.CANCELLED.error(
                            "roll out " + fleet,
                            "",
                            "the rollout was terminated",
                            "its open runs continue: kubeone-client list",
                            failed)
                    : TemporalFailures.explain("roll out " + fleet, "", failed);
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            return Optional.empty();
        }
    }

    /** Without a worker, an update would stay queued and take effect long after the command has exited. */
    public RolloutStatus open(String verb) {
        var status = status().orElseThrow(() -> FailureKind.HOST_UNREACHABLE.error(
                verb, fleet, "no worker is responding; the request was not sent", "start a worker, then try again"));
        if (status.state().over()) {
            throw (status.state() == RunState.CANCELLED ? FailureKind.CANCELLED : FailureKind.REFUSED_BY_GUARD)
                    .error(verb, fleet, "the rollout has already finished (" + status.state() + ")", "");
        }
        return status;
    }

    /** @param seen the status that the decision is based on; repeating it in the same state has no second effect */
    public Answer send(String verb, Object request, RolloutStatus seen) {
        return Updates.await(
                verb,
                "rollout",
                "kubeone-client fleet watch " + fleet,
                () -> Updates.execute(stub, verb, request, seen.decisions()));
    }
}
