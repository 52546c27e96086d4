package dev.kubeone.activities.fleet;

import dev.kubeone.model.fleet.Survey;
import dev.kubeone.model.fleet.Survey.Hold;
import dev.kubeone.model.fleet.Survey.Kind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.workflows.connection.Pollers;
import dev.kubeone.workflows.contract.Names;
import io.grpc.StatusRuntimeException;
import io.temporal.activity.ActivityInfo;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowStub;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One survey: asks the Temporal server about the sites, locks and runs of a rollout's clusters. */
final class ClusterHolds {
    private final WorkflowClient client;
    private final ActivityInfo rollout;
    private final Map<String, Boolean> online = new HashMap<>();

    ClusterHolds(WorkflowClient client, ActivityInfo rollout) {
        this.client = client;
        this.rollout = rollout;
    }

    Survey survey(Survey.Request request) {
        var holds = new TreeMap<String, Hold>();
        request.sites()
                .forEach((cluster, site) -> hold(cluster, site)
                        // A step that has failed remains so while its run cannot be asked.
                        .map(now -> Optional.ofNullable(request.known().holds().get(cluster))
                                .filter(known -> known.kind() == Kind.PARKED && now.kind() == Kind.OFFLINE)
                                .orElse(now))
                        .ifPresent(hold -> holds.put(cluster, hold)));
        return new Survey(holds);
    }

    private Optional<Hold> hold(String cluster, String site) {
        if (!online.computeIfAbsent(
                site, any -> Pollers.any(client, Names.atSite(rollout.getActivityTaskQueue(), site)))) {
            return offline(site);
        }
        var run = client.newUntypedWorkflowStub(Names.clusterWorkflow(cluster));
        try {
            var description = run.describe();
            if (description.getStatus() != WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING) {
                return Optional.empty();
            }
            var parent = description.getParentExecution();
            return parent != null && parent.getRunId().equals(rollout.getWorkflowRunId())
                    ? ofOwnRun(run, site)
                    : Optional.of(new Hold(Kind.LOCKED, "another run to finish: kubeone-client status " + cluster));
        } catch (WorkflowNotFoundException noRun) {
            return Optional.empty();
        }
    }

    private Optional<Hold> ofOwnRun(WorkflowStub run, String site) {
        try {
            return of(run.query("status", RunStatus.class));
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            // The server lists a worker for minutes after it has stopped. Each further query would time out too.
            online.put(site, false);
            return offline(site);
        }
    }

    private static Optional<Hold> of(RunStatus status) {
        var cluster = status.cluster();
        return switch (status.state()) {
            case NEEDS_ATTENTION -> Optional.of(new Hold(Kind.PARKED, status.waitingFor()));
            case AWAITING_APPROVAL ->
                Optional.of(new Hold(
                        Kind.OPERATOR,
                        "approval (" + status.planChange().stream().findFirst().orElse(status.waitingFor())
                                + "): kubeone-client approve " + cluster));
            case PAUSED ->
                Optional.of(new Hold(Kind.OPERATOR, "its run to be resumed: kubeone-client resume " + cluster));
            case RUNNING ->
                Optional.of(new Hold(Kind.WINDOW, status.waitingFor()))
                        .filter(any -> status.waitingUntilMs() > 0
                                && status.steps().stream().noneMatch(step -> step.state() == StepState.RUNNING));
            default -> Optional.empty();
        };
    }

    private static Optional<Hold> offline(String site) {
        return Optional.of(new Hold(Kind.OFFLINE, "a worker, because " + Survey.offline(site)));
    }
}
