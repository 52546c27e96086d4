package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunScope;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.record.RecordPlan;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.tracking.LockClaim;
import dev.kubeone.model.tracking.RecordRequest;
import dev.kubeone.workflows.contract.RecordActivities;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Async;
import io.temporal.workflow.Functions.Func1;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import org.jspecify.annotations.Nullable;

/**
 * Locks the cluster for a run, and has its record written. A plan without a {@link RecordPlan}, as in older histories and in
 * rehearsals, starts none of these activities.
 */
final class ClusterClaim {
    private final RunRecord run;
    private final Targets targets;

    /** That of the observation on which the run has claimed the cluster. */
    private @Nullable RecordPlan planned;

    ClusterClaim(RunRecord run, Targets targets) {
        this.run = run;
        this.targets = targets;
        this.planned = run.shown().map(Plan::record).orElse(null);
    }

    /**
     * Takes the lock if the plan changes anything. A run that has nothing to write needs none.
     *
     * @return false if the plan is obsolete, because another run has had the lock since its observation
     */
    boolean admits(Plan plan) {
        var record = plan.record();
        if (record == null
                || run.request().planOnly()
                || run.lockEpoch() != 0
                || !plan.blockers().isEmpty()
                || (plan.nothingToDo() && !record.outdated())) {
            return true;
        }
        // A reset removes the lock with its epoch, and the time keeps the next one higher.
        var claim = claim(record).withEpoch(Math.max(record.epoch() + 1, RunRecord.now()));
        if (!record.controlPlanes().isEmpty()) {
            var request = new RecordRequest(claim, record, run.requester(), null);
            if (!call("take the lock", records -> Async.function(records::lockCluster, request))) {
                return false;
            }
            run.locked(claim.epoch());
        }
        planned = record;
        return true;
    }

    /** Notes the loss of the lock if a later observation shows it. */
    void verify(Plan later) {
        var lock = later.record() == null ? null : later.record().lock();
        if (run.lockEpoch() != 0 && lock != null && !lock.isOf(run.runId()) && lock.epoch() >= run.lockEpoch()) {
            run.lockLost(lock.displacement());
        }
    }

    /** @throws ActivityFailure if the record cannot be written; the run must then change nothing */
    void beforeChanges() {
        write(null);
    }

    /** Call this before the run shows its final state, so that the next command finds the cluster unlocked. */
    void finish(RunState end) {
        if (!end.failed()) {
            logFailure(() -> write(end));
        }
        if (planned != null && run.lockEpoch() != 0) {
            var claim = claim(planned);
            logFailure(() -> call("release the lock", records -> Async.procedure(records::unlockCluster, claim)));
        }
    }

    private void write(@Nullable RunState end) {
        var requester = run.requester();
        // A schedule applies no new manifest, and hosts that are only prepared are not a cluster.
        if (planned != null
                && !requester.scheduled()
                && !run.request().options().as(RunScope.class).prepareOnly()) {
            var request = new RecordRequest(claim(planned), planned, requester, end);
            call("write the record", records -> Async.procedure(records::writeRecord, request));
        }
    }

    /** The run's outcome describes the cluster. The next apply writes the record, and the lock expires. */
    private static void logFailure(Runnable work) {
        try {
            work.run();
        } catch (ActivityFailure failed) {
            Workflow.getLogger(ClusterClaim.class)
                    .warn(StepFailure.read(failed, "finish the run", "").sentence());
        }
    }

    private LockClaim claim(RecordPlan plan) {
        return new LockClaim(
                run.request().manifest().name(),
                run.kind(),
                run.runId(),
                run.lockEpoch(),
                targets.controlPlanesAnd(plan.controlPlanes()));
    }

    private static <R> R call(String summary, Func1<RecordActivities, Promise<R>> activity) {
        var records = Workflow.newActivityStub(RecordActivities.class, StepOptions.observation("cluster: " + summary));
        return WorkerLoss.survived(() -> activity.apply(records)).get();
    }
}
