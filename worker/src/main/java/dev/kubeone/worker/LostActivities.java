package dev.kubeone.worker;

import dev.kubeone.model.threads.Daemons;
import dev.kubeone.workflows.connection.InFlightActivities;
import dev.kubeone.workflows.connection.TemporalConnection;
import dev.kubeone.workflows.tasks.TaskSigning;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.PendingActivityState;
import io.temporal.api.workflow.v1.PendingActivityInfo;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.ResetStickyTaskQueueRequest;
import io.temporal.client.ActivityCompletionException;
import io.temporal.client.ActivityWorkerShutdownException;
import io.temporal.client.WorkflowClient;
import io.temporal.failure.ApplicationFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases activities that the server considers started but that no worker is executing, so that they restart without
 * waiting for a heartbeat timeout. These are the activities of dead workers that shared this state directory, and
 * activities that were lost in transit to this worker during a connection or server failure. They are found by querying
 * the server.
 */
final class LostActivities implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LostActivities.class);

    /** How long to keep checking after a loss, because workflow listings and in-flight tasks can lag. */
    private static final Duration SETTLED = Duration.ofSeconds(10);

    private final WorkflowClient client;
    private final InFlightActivities inFlight;
    private final String queue;
    private final WorkerLiveness liveness;
    private final Map<String, Long> sinceNanos = new HashMap<>();
    private final Set<String> missing = new HashSet<>();
    private volatile long brokenNanos = System.nanoTime() - SETTLED.toNanos();
    private final ScheduledExecutorService watch =
            Executors.newSingleThreadScheduledExecutor(new Daemons("lost activities"));

    LostActivities(TemporalConnection connection, String queue, WorkerLiveness liveness) {
        this.client = connection.client();
        this.inFlight = connection.inFlight();
        this.queue = queue;
        this.liveness = liveness;
    }

    /** Checks immediately and then every second. */
    void start() {
        followConnection();
        var unused = watch.scheduleWithFixedDelay(this::check, 0, 1, TimeUnit.SECONDS);
    }

    /** The channel's callback fires only once, so it is registered again each time. */
    private void followConnection() {
        var channel = client.getWorkflowServiceStubs().getRawChannel();
        channel.notifyWhenStateChanged(channel.getState(false), () -> {
            brokenNanos = System.nanoTime();
            followConnection();
        });
    }

    private void check() {
        try {
            var dead = liveness.dead();
            if (!dead.isEmpty() || System.nanoTime() - brokenNanos < SETTLED.toNanos()) {
                runs().forEach(run -> release(run, dead));
                forgetSettled(dead);
            } else {
                missing.clear();
            }
        } catch (IOException | RuntimeException later) {
            // The check is repeated in a second. At worst, the heartbeats time out.
            LOG.info("Could not release lost activities, will retry: {}", later.toString());
        }
    }

    private List<WorkflowExecution> runs() {
        return client.listExecutions("TaskQueue = '" + queue + "' AND ExecutionStatus = 'Running'")
                .map(run -> run.getExecution())
                .toList();
    }

    private void release(WorkflowExecution run, Set<String> dead) {
        var lost = client
                .getWorkflowServiceStubs()
                .blockingStub()
                .describeWorkflowExecution(DescribeWorkflowExecutionRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setExecution(run)
                        .build())
                .getPendingActivitiesList()
                .stream()
                .filter(activity -> activity.getState() != PendingActivityState.PENDING_ACTIVITY_STATE_SCHEDULED)
                .filter(activity -> dead.contains(worker(activity)) || isMissing(run, activity))
                .toList();
        if (!lost.isEmpty()) {
            LOG.info("{}: releasing {} lost activities", run.getWorkflowId(), lost.size());
            forgetWorker(run);
            lost.forEach(activity -> release(run, activity));
        }
    }

    /**
     * Returns whether an activity assigned to this worker is absent in two consecutive checks. A new one may still be
     * in transit.
     */
    private boolean isMissing(WorkflowExecution run, PendingActivityInfo activity) {
        var attempt = run.getRunId() + "/" + activity.getActivityId() + "/" + activity.getAttempt();
        if (!worker(activity).equals(liveness.identity())
                || inFlight.has(run.getRunId(), activity.getActivityId(), activity.getAttempt())) {
            missing.remove(attempt);
            return false;
        }
        return !missing.add(attempt);
    }

    private static String worker(PendingActivityInfo activity) {
        return TaskSigning.worker(activity.getLastWorkerIdentity());
    }

    /** Resets the sticky queue. Otherwise, the server would wait for the dead worker to take the next workflow task. */
    private void forgetWorker(WorkflowExecution run) {
        client.getWorkflowServiceStubs()
                .blockingStub()
                .resetStickyTaskQueue(ResetStickyTaskQueueRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setExecution(run)
                        .build());
    }

    private void release(WorkflowExecution run, PendingActivityInfo activity) {
        try {
            client.newActivityCompletionClient()
                    .completeExceptionally(
                            run.getWorkflowId(),
                            Optional.of(run.getRunId()),
                            activity.getActivityId(),
                            // The run restarts the activity with a new set of attempts.
                            ApplicationFailure.newNonRetryableFailure(
                                    "the worker stopped", ActivityWorkerShutdownException.class.getName()));
        } catch (ActivityCompletionException over) {
            LOG.debug("{} has already finished", activity.getActivityId(), over);
        }
    }

    private void forgetSettled(Set<String> dead) throws IOException {
        for (var worker : dead) {
            var since = sinceNanos.computeIfAbsent(worker, first -> System.nanoTime());
            if (System.nanoTime() - since > SETTLED.toNanos()) {
                liveness.forget(worker);
                sinceNanos.remove(worker);
            }
        }
    }

    @Override
    public void close() {
        watch.shutdownNow();
        liveness.close();
    }
}
