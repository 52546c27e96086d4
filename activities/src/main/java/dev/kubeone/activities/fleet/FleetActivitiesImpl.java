package dev.kubeone.activities.fleet;

import dev.kubeone.activities.record.KnownClusters;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.fleet.PlanSummary;
import dev.kubeone.model.fleet.SoakCheck;
import dev.kubeone.model.fleet.Survey;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.steps.health.HealthObserver;
import dev.kubeone.steps.kubernetes.ClusterApis;
import dev.kubeone.steps.kubernetes.pods.Workload;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.FleetActivities;
import io.temporal.activity.Activity;
import io.temporal.client.WorkflowClient;
import io.temporal.failure.ApplicationErrorCategory;
import io.temporal.failure.ApplicationFailure;
import java.time.Clock;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Implements {@link FleetActivities}. */
public record FleetActivitiesImpl(WorkflowClient client, KnownClusters clusters, ClusterApis apis, Clock clock)
        implements FleetActivities {
    private static final int NAMED = 3;

    @Override
    public Survey surveyClusters(Survey.Request request) {
        var survey = new ClusterHolds(client, Activity.getExecutionContext().getInfo()).survey(request);
        if (request.untilChanged() && survey.equals(request.known())) {
            throw unchanged("no site, lock or run has changed");
        }
        return survey;
    }

    @Override
    public PlanSummary summarizePlan(PlanSummary.Request request) {
        return PlanSummary.of(
                client.newUntypedWorkflowStub(request.workflowId()).query("plan", Plan.class));
    }

    @Override
    public SoakCheck checkSoakingCluster(SoakCheck.Request request) {
        var workloads = workloads(request);
        if (request.workloadsOnly()) {
            return workloads;
        }
        var worst = Collections.max(
                List.of(ofSystem(request.manifest()), workloads.condition()), Comparator.comparing(Condition::health));
        if (worst.health() == request.known()) {
            throw unchanged(request.manifest().name() + " is still "
                    + worst.health().name().toLowerCase(Locale.ROOT));
        }
        return new SoakCheck(worst, workloads.unavailable());
    }

    private Condition ofSystem(KubeOneCluster manifest) {
        try {
            return new HealthObserver(clusters.hostsOf(manifest), apis, clock)
                    .observe(manifest)
                    .worst();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw FailureCodec.encode(
                    new Failure(FailureKind.RUNTIME, "check the cluster", "", "the worker is stopping", "retry"), e);
        }
    }

    private SoakCheck workloads(SoakCheck.Request request) {
        var manifest = request.manifest();
        try (var api = apis.connect(clusters.hostsOf(manifest)
                .confirmed("reach the Kubernetes API", manifest.controlPlane().hosts()))) {
            var unavailable = api.workloads().all().stream()
                    .filter(workload -> !workload.whole())
                    .toList();
            var broken = unavailable.stream()
                    .filter(workload -> !request.ignored().contains(workload.key()))
                    .limit(NAMED)
                    .map(workload ->
                            workload.key() + " has " + workload.available() + " of " + workload.wanted() + " replicas")
                    .collect(Collectors.joining("; "));
            return new SoakCheck(
                    broken.isEmpty() ? Condition.HEALTHY : Condition.unhealthy(broken),
                    unavailable.stream().map(Workload::key).toList());
        } catch (OperatorException e) {
            return new SoakCheck(
                    Condition.unknown(
                            "could not check the workloads: " + e.failure().why()),
                    List.of());
        }
    }

    private static ApplicationFailure unchanged(String what) {
        return ApplicationFailure.newBuilder()
                .setMessage(what)
                .setType(UNCHANGED)
                .setCategory(ApplicationErrorCategory.BENIGN)
                .build();
    }
}
