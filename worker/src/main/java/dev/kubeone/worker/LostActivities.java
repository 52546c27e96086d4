package dev.kubeone.worker;

import dev.kubeone.workflows.connection.InFlightActivities;
import dev.kubeone.workflows.connection.TemporalConnection;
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
 * Gives back to the server what it takes for being carried out and nobody does, so that it is taken up at once and not when
 * heartbeats time out: what workers of this state folder had when they died, and what was on its way to this worker when
 * the connection or the server broke. The server itself knows what that is.
 */
final class LostActivities implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LostActivities.class);

    /** How long after a loss is looked for more: lists of runs lag behind, and so may what was on its way. */
    private static final Duration SETTLED = Duration.ofSeconds(10);

    private final WorkflowClient client;
    private final InFlightActivities inHand;
    private final String queue;
    private final WorkerLiveness presence;
    private final Map<String, Long> sinceNanos = new HashMap<>();
    private final Set<String> missing = new HashSet<>();
    private volatile long brokenNanos = System.nanoTime() - SETTLED.toNanos();
    private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor(task -> {
        var thread = new Thread(task, "lost activities");
        thread.setDaemon(true);
        return thread;
    });

    LostActivities(TemporalConnection connection, String queue, WorkerLiveness presence) {
        this.client = connection.client();
        this.inHand = connection.inHand();
        this.queue = queue;
        this.presence = presence;
    }

    /** Looks now and every second. */
    void start() {
        followConnection();
        var unused = watch.scheduleWithFixedDelay(this::look, 0, 1, TimeUnit.SECONDS);
    }

    /** The channel tells of one change only. */
    private void followConnection() {
        var channel = client.getWorkflowServiceStubs().getRawChannel();
        channel.notifyWhenStateChanged(channel.getState(false), () -> {
            brokenNanos = System.nanoTime();
            followConnection();
        });
    }

    private void look() {
        try {
            var dead = presence.dead();
            if (!dead.isEmpty() || System.nanoTime() - brokenNanos < SETTLED.toNanos()) {
                runs().forEach(run -> giveBack(run, dead));
                forgetSettled(dead);
            } else {
                missing.clear();
            }
        } catch (IOException | RuntimeException later) {
            // Looked at again in a second; at worst the heartbeats time out.
            LOG.info("Could not release lost activities, will retry: {}", later.toString());
        }
    }

    private List<WorkflowExecution> runs() {
        return client.listExecutions("TaskQueue = '" + queue + "' AND ExecutionStatus = 'Running'")
                .map(run -> run.getExecution())
                .toList();
    }

    private void giveBack(WorkflowExecution run, Set<String> dead) {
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
                .filter(activity -> dead.contains(activity.getLastWorkerIdentity()) || isMissing(run, activity))
                .toList();
        if (!lost.isEmpty()) {
            LOG.info("{}: releasing {} lost activities", run.getWorkflowId(), lost.size());
            forgetWorker(run);
            lost.forEach(activity -> giveBack(run, activity));
        }
    }

    /** Given to this worker, and not here at two looks in a row: what is given just now may still be on its way. */
    private boolean isMissing(WorkflowExecution run, PendingActivityInfo activity) {
        var attempt = run.getRunId() + "/" + activity.getActivityId() + "/" + activity.getAttempt();
        if (!activity.getLastWorkerIdentity().equals(presence.identity())
                || inHand.has(run.getRunId(), activity.getActivityId(), activity.getAttempt())) {
            missing.remove(attempt);
            return false;
        }
        return !missing.add(attempt);
    }

    /** The server would else wait whether the dead worker tells what the run does next. */
    private void forgetWorker(WorkflowExecution run) {
        client.getWorkflowServiceStubs()
                .blockingStub()
                .resetStickyTaskQueue(ResetStickyTaskQueueRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setExecution(run)
                        .build());
    }

    private void giveBack(WorkflowExecution run, PendingActivityInfo activity) {
        try {
            client.newActivityCompletionClient()
                    .completeExceptionally(
                            run.getWorkflowId(),
                            Optional.of(run.getRunId()),
                            activity.getActivityId(),
                            // The run starts it anew, with fresh attempts.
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
                presence.forget(worker);
                sinceNanos.remove(worker);
            }
        }
    }

    @Override
    public void close() {
        watch.shutdownNow();
        presence.close();
    }
}
