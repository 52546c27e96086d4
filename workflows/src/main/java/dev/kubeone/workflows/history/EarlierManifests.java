package dev.kubeone.workflows.history;

import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.RunScope;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunEnd;
import dev.kubeone.workflows.trust.RunStart;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds out where a cluster ran, from the runs that the Temporal server retains. Only runs that a worker has accepted and that
 * have succeeded or started a step count, because any client can start a run under a cluster's name.
 */
public final class EarlierManifests {

    private static final int MOST_RUNS = 20;

    private final WorkflowClient client;
    private final String taskQueue;

    /** @param taskQueue the queue of the cluster's workers; the same addresses can be other hosts at another site */
    public EarlierManifests(WorkflowClient client, String taskQueue) {
        this.client = client;
        this.taskQueue = taskQueue;
    }

    private record Run(RunRequest request, RunStatus status) {

        List<HostConfig> controlPlanes() {
            return request.manifest().controlPlane().hosts();
        }

        boolean succeeded() {
            return !RunEnd.fails(status.state());
        }

        /** Whether the cluster was on the manifest's hosts afterwards. Drift can be found through other hosts. */
        boolean locatesCluster() {
            return succeeded()
                    && !status.kind().removesCluster()
                    && !(status.kind().repairsDrift() && status.state() == RunState.DRIFT_FOUND)
                    && !request.options().as(RunScope.class).prepareOnly();
        }
    }

    /** Returns the hosts of earlier runs that this manifest lacks. */
    public FormerHosts formerHosts(KubeOneCluster manifest) {
        var runs = runs(manifest.name(), any -> false);
        // The SSH settings of a run that did not succeed may be wrong.
        var hosts = runs.stream()
                .sorted(Comparator.comparing(run -> !run.succeeded()))
                .flatMap(run -> run.request().manifest().hosts().stream())
                .toList();
        var added = runs.stream()
                .filter(Run::locatesCluster)
                .limit(1)
                .flatMap(run -> missing(run.request().manifest(), manifest.hosts()).stream())
                .map(HostConfig::displayName)
                .toList();
        return new FormerHosts(
                missing(manifest, hosts), missing(manifest, lastControlPlanes(runs, any -> true)), added, List.of());
    }

    /**
     * Returns a manifest that reaches the cluster while all its control planes are being replaced. Unless that is the case, it
     * is the given one.
     */
    public KubeOneCluster reaching(KubeOneCluster manifest) {
        return manifest.withMoreControlPlanes(lastControlPlanes(
                runs(manifest.name(), Run::locatesCluster),
                run -> run.controlPlanes().stream().noneMatch(manifest::hasMachine)));
    }

    /** Goes back to the last run that located the cluster, and omits the hosts that were reset since. */
    private static List<HostConfig> lastControlPlanes(List<Run> newestFirst, Predicate<Run> which) {
        var resets = new ArrayList<KubeOneCluster>();
        var hosts = new ArrayList<HostConfig>();
        for (var run : newestFirst) {
            if (!run.status().kind().removesCluster() && which.test(run)) {
                run.controlPlanes().stream()
                        .filter(host -> resets.stream().noneMatch(reset -> reset.hasMachine(host)))
                        .forEach(hosts::add);
            } else if (run.status().kind().removesCluster() && run.status().state() == RunState.DONE) {
                resets.add(run.request().manifest());
            }
            if (run.locatesCluster()) {
                break;
            }
        }
        return hosts;
    }

    private static List<HostConfig> missing(KubeOneCluster manifest, List<HostConfig> hosts) {
        var seen =
                new HashSet<>(manifest.hosts().stream().map(HostConfig::machine).toList());
        return hosts.stream().filter(host -> seen.add(host.machine())).toList();
    }

    /**
     * Returns the runs in the server's order, which is newest first. A schedule can start thousands of reconciliations with one
     * manifest, so only the last of each series is read.
     *
     * @param last whether no earlier run is needed
     */
    private List<Run> runs(String cluster, Predicate<Run> last) {
        var runs = new ArrayList<Run>();
        try {
            var listed = client.listExecutions(
                            "WorkflowId = '" + Names.clusterWorkflow(cluster).replace("'", "\\'") + "'")
                    .filter(run -> run.getTaskQueue().equals(taskQueue))
                    .iterator();
            var inSeries = false;
            while (runs.size() < MOST_RUNS && runs.stream().noneMatch(last) && listed.hasNext()) {
                var next = listed.next();
                var reconciles = next.getWorkflowType().equals(Names.workflowType(RunKind.RECONCILE));
                if (!reconciles || !inSeries) {
                    var run = read(next.getExecution());
                    run.ifPresent(runs::add);
                    inSeries = reconciles && run.isPresent();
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

    private Optional<Run> read(WorkflowExecution run) {
        var stub = client.newUntypedWorkflowStub(
                WorkflowTargetOptions.newBuilder()
                        .setWorkflowId(run.getWorkflowId())
                        .setRunId(run.getRunId())
                        .build(),
                Optional.empty());
        try {
            return finalStatus(stub)
                    .filter(status -> !RunEnd.fails(status.state())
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

    /** The list can lag behind, so each run is described. An open or terminated run has no final status. */
    private static Optional<RunStatus> finalStatus(WorkflowStub run) {
        try {
            return switch (run.describe().getStatus()) {
                case WORKFLOW_EXECUTION_STATUS_COMPLETED, WORKFLOW_EXECUTION_STATUS_FAILED ->
                    Optional.of(run.getResult(RunStatus.class));
                default -> Optional.empty();
            };
        } catch (WorkflowFailedException failed) {
            return RunEnd.status(failed);
        }
    }
}
