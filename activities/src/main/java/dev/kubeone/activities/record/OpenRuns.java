package dev.kubeone.activities.record;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.record.RunLock;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.steps.record.LockState;
import dev.kubeone.workflows.contract.Names;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowTargetOptions;
import java.util.Optional;

/** Finds out from this worker's Temporal server what has become of the run that has a lock. */
public record OpenRuns(WorkflowClient client) {
    /** Whether the run is this server's. Other servers can have runs with the same workflow ID. */
    boolean knows(String cluster, String execution) {
        try {
            var target = WorkflowTargetOptions.newBuilder()
                    .setWorkflowId(Names.clusterWorkflow(cluster))
                    .setRunId(execution)
                    .build();
            client.newUntypedWorkflowStub(target, Optional.empty()).describe();
            return true;
        } catch (WorkflowNotFoundException another) {
            return false;
        }
    }

    /** Returns the status of one of this server's runs, or empty if it is closed. */
    Optional<RunStatus> status(String cluster, String run) {
        var latest = client.newUntypedWorkflowStub(Names.clusterWorkflow(cluster));
        return latest.describe().getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING
                ? Optional.of(latest.query("status", RunStatus.class))
                        .filter(status -> status.runId().equals(run))
                : Optional.empty();
    }

    /**
     * Refuses a request that must not overlap with a working run of another server. {@code RunExclusion} covers this one's.
     *
     * @throws OperatorException of kind HELD_BY_ANOTHER_RUN
     */
    public void requireNoneElsewhere(String cluster, String what, Optional<LockState> found) {
        found.filter(state -> !state.silent())
                .map(LockState::lock)
                .filter(lock -> lock.state() == RunLock.State.WORKING
                        && !knows(cluster, lock.holder().execution()))
                .ifPresent(lock -> {
                    throw FailureKind.HELD_BY_ANOTHER_RUN.error(
                            what,
                            cluster,
                            "the cluster is locked by another run: " + lock.text(),
                            "wait for it to finish");
                });
    }

    /** Whether the holder is a run of this server that was closed without releasing its lock, as a terminated one is. */
    boolean hasClosed(String cluster, RunLock.Holder holder) {
        return knows(cluster, holder.execution())
                && status(cluster, holder.run()).isEmpty();
    }
}
