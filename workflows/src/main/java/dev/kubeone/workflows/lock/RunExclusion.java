package dev.kubeone.workflows.lock;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.StepHeartbeat;
import dev.kubeone.model.messages.StepInput;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunExclusionActivities;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionResponse;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.common.converter.EncodedValues;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptor;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkerInterceptorBase;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps a run from working at the same time as a defragmentation or a change to a MachineDeployment of its cluster. These
 * requests cannot share the run's workflow ID, because a parked run may need one of them before it can continue.
 *
 * <p>Each side is visible on the server before it checks for the other, so at least one of them notices. A request that finds
 * an active run is refused. A run's activity that finds an open request waits. Register this object both as an interceptor and
 * as an activity implementation.
 */
public final class RunExclusion extends WorkerInterceptorBase implements RunExclusionActivities {

    /** Less than the margin of every activity's timeout, so that waiting takes no time from its work. */
    public static final Duration WAIT = Duration.ofSeconds(30);

    private static final Duration POLL = Duration.ofMillis(500);

    private final WorkflowClient client;
    private final Duration longestWait;

    /** @param longestWait how long an activity waits before it returns to its run, which starts it again */
    public RunExclusion(WorkflowClient client, Duration longestWait) {
        this.client = client;
        this.longestWait = longestWait;
    }

    @Override
    public void requireNoActiveRun(String cluster) {
        activeRun(cluster).ifPresent(run -> {
            throw refusal(run, "defragment etcd", "may restart etcd members", "");
        });
    }

    @Override
    public void requireNoRunOnMachines(String cluster) {
        activeRun(cluster)
                .filter(run ->
                        run.steps().stream().anyMatch(step -> step.subject().kind() == Subject.Kind.MACHINES))
                .ifPresent(run -> {
                    throw refusal(
                            run,
                            "change the MachineDeployment",
                            "changes machines",
                            "; or cancel it: kubeone-client cancel " + cluster);
                });
    }

    /** Returns the open run, unless it only waits for an operator. */
    private Optional<RunStatus> activeRun(String cluster) {
        var id = Names.clusterWorkflow(cluster);
        // The other lanes of a parked or paused run may still be working.
        return open(client, id)
                .flatMap(run -> Optional.of(client.newUntypedWorkflowStub(id).query("status", RunStatus.class))
                        .filter(status -> run.getPendingActivitiesCount() > 0
                                || !(status.state().waitsForPerson()
                                        || status.state().over())));
    }

    private static RuntimeException refusal(RunStatus run, String what, String conflict, String alternative) {
        return FailureCodec.encodeFinal(new Failure(
                FailureKind.HELD_BY_ANOTHER_RUN,
                what,
                run.cluster(),
                "a run is in progress and " + conflict + ": " + run.kind().verb() + ", started by " + run.requestedBy(),
                "wait for it to finish: kubeone-client watch " + run.cluster() + alternative));
    }

    public static boolean defragments(WorkflowClient client, String cluster) {
        return open(client, Names.defragmentWorkflow(cluster)).isPresent();
    }

    private static Optional<DescribeWorkflowExecutionResponse> open(WorkflowClient client, String id) {
        try {
            return Optional.of(client.newUntypedWorkflowStub(id).describe().getRawDescription())
                    .filter(found -> found.getWorkflowExecutionInfo().getStatus()
                            == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING);
        } catch (WorkflowNotFoundException none) {
            return Optional.empty();
        }
    }

    @Override
    public ActivityInboundCallsInterceptor interceptActivity(ActivityInboundCallsInterceptor next) {
        return new Calls(next);
    }

    private final class Calls extends ActivityInboundCallsInterceptorBase {

        private ActivityExecutionContext execution;

        Calls(ActivityInboundCallsInterceptor next) {
            super(next);
        }

        @Override
        public void init(ActivityExecutionContext context) {
            execution = context;
            super.init(context);
        }

        /** Observations wait for a defragmentation too, because they would report the withdrawn API server as drift. */
        @Override
        public ActivityOutput execute(ActivityInput input) {
            var cluster = Names.clusterOfWorkflow(execution.getInfo().getWorkflowId());
            if (!cluster.isEmpty()) {
                var step = step(input);
                var id = step.map(PlannedStep::id).orElse("");
                await(Names.defragmentWorkflow(cluster), "the defragmentation of etcd to finish", id);
                if (step.filter(it -> it.subject().kind() == Subject.Kind.MACHINES)
                        .isPresent()) {
                    await(Names.machinesChange(cluster), "a change to a MachineDeployment to finish", id);
                }
            }
            return super.execute(input);
        }

        private void await(String workflow, String awaited, String step) {
            var deadline = System.nanoTime() + longestWait.toNanos();
            while (open(client, workflow).isPresent()) {
                if (System.nanoTime() > deadline || Thread.currentThread().isInterrupted()) {
                    throw ApplicationFailure.newNonRetryableFailure("waiting for " + awaited, DEFERRED);
                }
                execution.heartbeat(new StepHeartbeat(step, "waiting for " + awaited, awaited));
                LockSupport.parkNanos(POLL.toNanos());
            }
        }

        /** Returns empty for an activity that is not a step. */
        private static Optional<PlannedStep> step(ActivityInput input) {
            var arguments = input.getArguments();
            return arguments.length > 0 && arguments[0] instanceof EncodedValues values
                    ? Optional.of(values.get(0, StepInput.class).step())
                    : Optional.empty();
        }
    }
}
