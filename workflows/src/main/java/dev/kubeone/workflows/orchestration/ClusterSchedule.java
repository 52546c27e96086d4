package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.messages.ScheduleUpdateRequest;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.OutdatedSchedule;
import dev.kubeone.workflows.contract.ScheduleActivities;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Async;
import io.temporal.workflow.Functions.Func1;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.util.Optional;

/**
 * Keeps a cluster's schedule consistent with a run. The run marks the schedule as outdated before its first step and
 * updates it after its last, both while it locks the cluster. Regardless of the run's outcome, no firing reverts its
 * changes.
 */
final class ClusterSchedule {
    private final RunRecord run;
    private boolean updated;

    ClusterSchedule(RunRecord run) {
        this.run = run;
    }

    /** For a firing: whether a run of its cluster is open. */
    static boolean clusterLocked() {
        return call("check for an open run", schedule -> Async.function(schedule::isClusterLocked));
    }

    /** Why a run that a firing started must not proceed; empty for every other run. */
    Optional<Failure> refusal() {
        if (!run.tracksSchedules() || !startedByFiring()) {
            return Optional.empty();
        }
        String reason = call("check manifest", schedule -> Async.function(schedule::checkSchedule));
        return reason.isEmpty()
                ? Optional.empty()
                : Optional.of(OutdatedSchedule.failure(run.request().manifest().name(), reason));
    }

    /** @throws ActivityFailure if the schedule cannot be marked; the run must then change nothing */
    void beforeChanges() {
        if (concerned()) {
            mark();
        }
    }

    /** @param last the plan of the run's last observation, which has no steps left */
    void succeeded(Plan last) {
        // A reconcile without steps, or any run that only reported drift, has not applied its manifest.
        var applied = run.kind().appliesManifest()
                ? run.walking() || last.findings().isEmpty()
                : run.kind().repairsDrift() && run.walking();
        if (!concerned() || !applied) {
            return;
        }
        var request = new ScheduleUpdateRequest(
                last.findings().stream().map(Finding::kind).distinct().toList());
        try {
            updated = call("update manifest", schedule -> Async.function(schedule::updateSchedule, request));
        } catch (ActivityFailure failed) {
            warn(failed);
        }
    }

    /** Covers a schedule that was created or updated while the run was changing the cluster. */
    void ended() {
        if (concerned() && run.walking() && !updated) {
            try {
                mark();
            } catch (ActivityFailure failed) {
                warn(failed);
            }
        }
    }

    private void mark() {
        call("mark manifest as outdated", schedule -> Async.procedure(schedule::markScheduleOutdated));
    }

    private boolean concerned() {
        return run.tracksSchedules()
                && !run.kind().maintainsHosts()
                && !run.request().planOnly()
                && !startedByFiring();
    }

    static boolean startedByFiring() {
        return Workflow.getInfo()
                .getParentWorkflowId()
                .filter(parent -> !Names.isRollout(parent))
                .isPresent();
    }

    // The run's outcome describes the cluster. The schedule remains marked as outdated and reports that itself.
    private static void warn(ActivityFailure failed) {
        Workflow.getLogger(ClusterSchedule.class)
                .warn(StepFailure.read(failed, "update the schedule", "").sentence());
    }

    private static <R> R call(String summary, Func1<ScheduleActivities, Promise<R>> activity) {
        var schedule =
                Workflow.newActivityStub(ScheduleActivities.class, StepOptions.observation("schedule: " + summary));
        return WorkerLoss.survived(() -> activity.apply(schedule)).get();
    }
}
