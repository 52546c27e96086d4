package dev.kubeone.workflows.schedules;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.ScheduleUpdateRequest;
import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.ScheduleActivities;
import dev.kubeone.workflows.trust.NotProvenException;
import dev.kubeone.workflows.trust.RunStart;
import dev.kubeone.workflows.trust.ScheduleProofs;
import io.grpc.StatusRuntimeException;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityInfo;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowNotFoundException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link ScheduleActivities}. */
public final class ScheduleActivitiesImpl implements ScheduleActivities {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduleActivitiesImpl.class);

    private final WorkflowClient client;
    private final ScheduleStore store;
    private final ScheduleProofs proofs;
    private final Clock clock;
    private final Function<RunRequest, String> digest;

    /** @param digest is equal for requests with the same manifest and files, however their secrets are encrypted */
    public ScheduleActivitiesImpl(
            WorkflowClient client, ScheduleProofs proofs, Clock clock, Function<RunRequest, String> digest) {
        this.digest = digest;
        this.client = client;
        this.store = new ScheduleStore(client);
        this.proofs = proofs;
        this.clock = clock;
    }

    @Override
    public String checkSchedule() {
        return withSchedule(this::whyOutdated).orElse("the schedule has been deleted");
    }

    private String whyOutdated(StoredSchedule schedule) {
        var parent = ownStart().event().getParentWorkflowExecution();
        var firing = RunStart.read(client, parent.getWorkflowId(), parent.getRunId());
        if (!firing.event().getInput().equals(schedule.input())) {
            return "the schedule was updated after this firing had started";
        }
        var reason = store.outdated(schedule);
        // The evidence for a schedule of an earlier release expires with the server's retention; the mark does not.
        reason.ifPresent(found -> store.change(schedule, now -> now.sameAction(schedule) ? marked(now, found) : now));
        return reason.orElse("");
    }

    @Override
    public boolean isClusterLocked() {
        var cluster = ownStart().input(ScheduledRequest.class).run().manifest().name();
        try {
            return client.newUntypedWorkflowStub(Names.clusterWorkflow(cluster))
                            .describe()
                            .getStatus()
                    == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING;
        } catch (WorkflowNotFoundException noRun) {
            return false;
        }
    }

    @Override
    public void markScheduleOutdated() {
        updateBackupSchedule(this::whileHostsLeave);
        if (Names.runKind(info().getWorkflowType())
                .filter(RunKind::removesCluster)
                .isPresent()) {
            withBackupSchedule(
                    "is not paused",
                    (schedules, cluster) -> schedules.pauseForReset(cluster, info().getActivityTaskQueue()));
        }
        withSchedule(schedule -> {
            var start = ownStart();
            if (Names.runKind(start.type()).filter(RunKind::removesCluster).isPresent()) {
                return store.change(schedule, now -> marked(now, RunName.of(start) + " removes the cluster"));
            }
            var run = start.input(RunRequest.class);
            if (losesHosts(schedule, run) && reportUntilReplaced(schedule)) {
                return schedule;
            }
            var own = digest.apply(run);
            var reason = RunName.of(start) + " has a different manifest and has not succeeded";
            return store.change(
                    schedule,
                    now -> now.request()
                                    .map(ScheduledRequest::run)
                                    .map(digest)
                                    .filter(own::equals)
                                    .isPresent()
                            ? now
                            : marked(now, reason));
        });
    }

    /** Until a run that removes hosts succeeds, the cluster can be on the control planes of either manifest. */
    private KubeOneCluster whileHostsLeave(KubeOneCluster scheduled) {
        var run = ownStart().input(RunRequest.class);
        return run.options().removeHosts()
                ? scheduled.withMoreControlPlanes(run.manifest().controlPlane().hosts())
                : scheduled;
    }

    private static boolean losesHosts(StoredSchedule schedule, RunRequest run) {
        return run.options().removeHosts()
                && schedule.request()
                        .filter(request -> !request.manifest().hosts().stream().allMatch(run.manifest()::hasMachine))
                        .isPresent();
    }

    /** Gives the schedule the run's manifest, with which it only reports drift. Returns false if that is not allowed. */
    private boolean reportUntilReplaced(StoredSchedule schedule) {
        try {
            store.change(schedule, now -> following(now, signedStart(), List.of(), true));
            return true;
        } catch (NotProvenException | OperatorException refused) {
            LOG.warn("{}: the schedule keeps its previous manifest: {}", info().getWorkflowId(), refused.getMessage());
            return false;
        }
    }

    private static StoredSchedule marked(StoredSchedule schedule, String reason) {
        return schedule.outdatedMark().isPresent() ? schedule : schedule.withOutdatedMark(reason);
    }

    @Override
    public boolean updateSchedule(ScheduleUpdateRequest request) {
        updateBackupSchedule(own -> signedStart().input(RunRequest.class).manifest());
        withBackupSchedule(
                "stays paused",
                (schedules, cluster) -> schedules.resumeAfterReset(cluster, info().getActivityTaskQueue()));
        return withSchedule(schedule -> update(schedule, signedStart(), request.remainingDrift()))
                .orElse(true);
    }

    /** A backup with the previous manifest is better than none, so the schedule continues if this fails. */
    private void updateBackupSchedule(UnaryOperator<KubeOneCluster> change) {
        withBackupSchedule(
                "keeps its previous manifest",
                (schedules, cluster) -> schedules.follow(cluster, info().getActivityTaskQueue(), change, proofs));
    }

    /** @param otherwise the state of the schedule if the change fails */
    private void withBackupSchedule(String otherwise, BiConsumer<BackupScheduleStore, String> change) {
        try {
            change.accept(new BackupScheduleStore(client), Names.clusterOfWorkflow(info().getWorkflowId()));
        } catch (NotProvenException | OperatorException | StatusRuntimeException failed) {
            LOG.warn("{}: the backup schedule {}: {}", info().getWorkflowId(), otherwise, failed.getMessage());
        }
    }

    private boolean update(StoredSchedule schedule, RunStart start, List<DriftKind> remainingDrift) {
        try {
            store.change(schedule, now -> following(now, start, remainingDrift, false));
            return true;
        } catch (NotProvenException refused) {
            return keep(schedule, start, refused.getMessage());
        } catch (OperatorException refused) {
            return keep(schedule, start, refused.failure().why());
        }
    }

    /** Records why, where the run has marked the schedule. A run that changed nothing leaves the schedule working. */
    private boolean keep(StoredSchedule schedule, RunStart start, String why) {
        var reason = RunName.of(start) + " could not update it: " + why;
        store.change(schedule, now -> now.outdatedMark().isPresent() ? now.withOutdatedMark(reason) : now);
        return false;
    }

    private StoredSchedule following(
            StoredSchedule schedule, RunStart start, List<DriftKind> remainingDrift, boolean replacing) {
        var options = schedule.request()
                .orElseThrow(() -> refused("the schedule does not start a reconciliation of this cluster"))
                .run()
                .options()
                .whileReplacingHosts(replacing);
        var unapplied = remainingDrift.stream().filter(options.fix()::contains).findFirst();
        if (unapplied.isPresent()) {
            throw refused("the run left drift in " + unapplied.get() + ", which the schedule would fix unapproved");
        }
        var run = start.input(RunRequest.class);
        var scheduled =
                new RunRequest(run.manifest(), run.files(), true, false, "schedule of " + run.requestedBy(), options);
        var next = schedule.withRun(scheduled, clock.instant());
        return next.withHeader(proofs.countersigned(schedule.action(), next.action(), signer(start)));
    }

    /** A rollout's run has the signature of the rollout. */
    private RunStart signer(RunStart run) {
        var parent = run.event().getParentWorkflowExecution();
        return run.event().hasParentWorkflowExecution()
                ? RunStart.read(client, parent.getWorkflowId(), parent.getRunId())
                : run;
    }

    private static OperatorException refused(String why) {
        return FailureKind.REFUSED_BY_GUARD.error("update the schedule", "", why, "");
    }

    /** Empty if the run's cluster has no schedule. */
    private <T> Optional<T> withSchedule(Function<StoredSchedule, T> work) {
        var cluster = Names.clusterOfWorkflow(info().getWorkflowId());
        try {
            return store.find(cluster, info().getActivityTaskQueue()).map(work);
        } catch (OperatorException known) {
            throw FailureCodec.encode(known.failure(), known);
        } catch (StatusRuntimeException failed) {
            throw FailureCodec.encode(
                    new Failure(
                            FailureKind.RUNTIME,
                            "read or update the cluster's schedule",
                            cluster,
                            "the Temporal server responded with " + failed.getMessage(),
                            "check that the worker may describe and update schedules, then run the same command again"),
                    failed);
        }
    }

    private RunStart ownStart() {
        return RunStart.read(client, info().getWorkflowId(), info().getWorkflowRunId());
    }

    /** A run that has continued as new has its signature in its first history. */
    private RunStart signedStart() {
        var start = ownStart();
        return start.continued()
                ? RunStart.read(client, info().getWorkflowId(), start.event().getFirstExecutionRunId())
                : start;
    }

    private static ActivityInfo info() {
        return Activity.getExecutionContext().getInfo();
    }
}
