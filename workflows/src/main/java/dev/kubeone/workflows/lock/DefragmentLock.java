package dev.kubeone.workflows.lock;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.StepHeartbeat;
import dev.kubeone.model.messages.StepInput;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.DefragmentLockActivities;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.Names;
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
 * Keeps a defragmentation and a run of the same cluster from working at the same time. They cannot share a workflow ID,
 * because a parked run may need a defragmentation before it can continue.
 *
 * <p>Each side is visible on the server before it checks for the other, so at least one of them notices. A defragmentation
 * that finds an active run is refused. A run's activity that finds an open defragmentation waits. Register this object both
 * as an interceptor and as an activity implementation.
 */
public final class DefragmentLock extends WorkerInterceptorBase implements DefragmentLockActivities {

    /** Less than the margin of every activity's timeout, so that waiting takes no time from its work. */
    public static final Duration WAIT = Duration.ofSeconds(30);

    private static final Duration POLL = Duration.ofMillis(500);
    private static final String AWAITED = "the defragmentation of etcd to finish";

    private final WorkflowClient client;
    private final Duration longestWait;

    /** @param longestWait how long an activity waits before it returns to its run, which starts it again */
    public DefragmentLock(WorkflowClient client, Duration longestWait) {
        this.client = client;
        this.longestWait = longestWait;
    }

    @Override
    public void requireNoActiveRun(String cluster) {
        var id = Names.clusterWorkflow(cluster);
        open(client, id).ifPresent(run -> {
            var status = client.newUntypedWorkflowStub(id).query("status", RunStatus.class);
            // The other lanes of a parked or paused run may still be working.
            if (run.getPendingActivitiesCount() > 0
                    || !(status.state().waitsForPerson() || status.state().over())) {
                throw FailureCodec.encodeFinal(new Failure(
                        FailureKind.HELD_BY_ANOTHER_RUN,
                        "defragment etcd",
                        cluster,
                        "a run is in progress and may restart etcd members: "
                                + status.kind().verb() + ", started by " + status.requestedBy(),
                        "wait for it to finish: kubeone-client watch " + cluster));
            }
        });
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

        /** Observations wait too, because they would report the withdrawn API server as drift. */
        @Override
        public ActivityOutput execute(ActivityInput input) {
            var cluster = Names.clusterOfWorkflow(execution.getInfo().getWorkflowId());
            var deadline = System.nanoTime() + longestWait.toNanos();
            while (!cluster.isEmpty() && defragments(client, cluster)) {
                if (System.nanoTime() > deadline || Thread.currentThread().isInterrupted()) {
                    throw ApplicationFailure.newNonRetryableFailure("waiting for " + AWAITED, DEFERRED);
                }
                execution.heartbeat(new StepHeartbeat(step(input), "waiting for " + AWAITED, AWAITED));
                LockSupport.parkNanos(POLL.toNanos());
            }
            return super.execute(input);
        }

        /** Returns "" for an activity that is not a step. */
        private static String step(ActivityInput input) {
            var arguments = input.getArguments();
            return arguments.length > 0 && arguments[0] instanceof EncodedValues values
                    ? values.get(0, StepInput.class).step().id()
                    : "";
        }
    }
}
