package dev.kubeone.workflows.history;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.RunScope;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.tracking.KnownCluster;
import dev.kubeone.model.tracking.LookupAnswer;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunEnd;
import dev.kubeone.workflows.trust.RunStart;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Derives what is known about a cluster without a record from the runs that the Temporal server retains. Only runs that a worker
 * has accepted and that have succeeded or started a step count, because any client can start a run under a cluster's name.
 *
 * @param taskQueue the queue of the cluster's workers; the same addresses can be other hosts at another site
 */
public record EarlierManifests(WorkflowClient client, String taskQueue) {
    /** Runs before the last successful one only have the SSH settings of hosts that have yet to be removed. */
    private static final int ENOUGH_RUNS = 20;

    private static final String RECONCILE = Names.workflowType(RunKind.RECONCILE);

    private record Run(RunRequest request, RunStatus status) {
        boolean finished() {
            return status.state().over()
                    && !request.options().as(RunScope.class).prepareOnly();
        }

        KnownCluster addedTo(KnownCluster known) {
            return finished()
                    ? known.after(status.kind(), request.manifest(), status.state())
                    : known.attempted(request.manifest());
        }

        boolean locatesCluster() {
            return finished() && KnownCluster.locates(status.kind(), status.state());
        }
    }

    /** @param openRun whether an open run counts, which it does not for that run itself */
    public LookupAnswer of(String cluster, boolean openRun) {
        var runs = runs(cluster, openRun);
        var known = KnownCluster.NONE;
        for (var n = runs.size() - 1; n >= 0; n--) {
            known = runs.get(n).addedTo(known);
        }
        return new LookupAnswer(
                known, runs.isEmpty() ? null : runs.get(0).request().from(null).withoutPromptedPassword());
    }

    /**
     * Returns the runs in the server's order, which is newest first. A schedule can start thousands of reconciliations with one
     * manifest, so only the last of each series is read.
     */
    private List<Run> runs(String cluster, boolean openRun) {
        var runs = new ArrayList<Run>();
        try {
            var listed = listed(cluster, "");
            var inSeries = false;
            while ((runs.size() < ENOUGH_RUNS || runs.stream().noneMatch(Run::locatesCluster)) && listed.hasNext()) {
                var next = listed.next();
                var run = read(next.getExecution(), openRun);
                run.ifPresent(runs::add);
                var wasInSeries = inSeries;
                inSeries = run.isPresent() && next.getWorkflowType().equals(RECONCILE);
                if (inSeries != wasInSeries) {
                    var older = " AND StartTime < '" + next.getStartTime() + "'";
                    listed = listed(cluster, inSeries ? older + " AND WorkflowType != '" + RECONCILE + "'" : older);
                }
            }
        } catch (StatusRuntimeException failed) {
            // Such a server cannot list runs, or not for this client. The earlier manifests are then unknown.
            if (!Set.of(Status.Code.UNIMPLEMENTED, Status.Code.PERMISSION_DENIED)
                    .contains(failed.getStatus().getCode())) {
                throw failed;
            }
        }
        return runs;
    }

    private Iterator<WorkflowExecutionMetadata> listed(String cluster, String more) {
        var query = RunListing.ofCluster(cluster) + " AND TaskQueue = " + RunListing.quoted(taskQueue) + more;
        return RunListing.of(client, query).iterator();
    }

    private Optional<Run> read(WorkflowExecution run, boolean openRun) {
        var stub = client.newUntypedWorkflowStub(
                WorkflowTargetOptions.newBuilder()
                        .setWorkflowId(run.getWorkflowId())
                        .setRunId(run.getRunId())
                        .build(),
                Optional.empty());
        try {
            return status(stub, openRun)
                    .filter(status -> (status.state().over() && !status.state().failed())
                            || status.steps().stream().anyMatch(step -> step.startedAtMs() > 0))
                    .filter(any -> RunStart.accepted(client, run.getWorkflowId(), run.getRunId()))
                    .map(status -> new Run(
                            RunStart.read(client, run.getWorkflowId(), run.getRunId())
                                    .input(RunRequest.class),
                            status));
        } catch (WorkflowNotFoundException expired) {
            return Optional.empty();
        }
    }

    /** The list can lag behind, so each run is described. A terminated run has no status. */
    private static Optional<RunStatus> status(WorkflowStub run, boolean openRun) {
        try {
            return switch (run.describe().getStatus()) {
                case WORKFLOW_EXECUTION_STATUS_COMPLETED, WORKFLOW_EXECUTION_STATUS_FAILED ->
                    Optional.of(run.getResult(RunStatus.class));
                case WORKFLOW_EXECUTION_STATUS_RUNNING ->
                    openRun ? Optional.of(run.query("status", RunStatus.class)) : Optional.empty();
                default -> Optional.empty();
            };
        } catch (WorkflowFailedException failed) {
            return RunEnd.status(failed);
        }
    }
}
