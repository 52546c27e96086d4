package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.RehearsalOrder;
import dev.kubeone.model.messages.RehearsalRequest;
import dev.kubeone.model.rehearsal.Rehearsal;
import dev.kubeone.workflows.contract.QueryContracts.RehearseWorkflow;
import dev.kubeone.workflows.contract.RehearseActivities;
import io.temporal.workflow.Async;
import io.temporal.workflow.Workflow;
import java.util.List;

/** Implements {@link RehearseWorkflow}. */
public final class RehearseWorkflowImpl implements RehearseWorkflow {
    @Override
    public Rehearsal rehearse(RehearsalRequest request) {
        return StepFailure.reported("rehearse", () -> {
            var rehearsals = Workflow.newActivityStub(
                    RehearseActivities.class,
                    StepOptions.rehearsal("simulation: " + request.kind().verb()));
            var order = new RehearsalOrder(request, facts(request));
            return WorkerLoss.survived(() -> Async.function(rehearsals::rehearse, order))
                    .get();
        });
    }

    private static ClusterFacts facts(RehearsalRequest request) {
        if (!request.from().isEmpty()) {
            return new ClusterFacts(List.of(), ApiFacts.NONE, FormerHosts.NONE);
        }
        var manifest = request.run().manifest();
        var observations = new HostObservations(new Targets(manifest));
        var unlisted = new UnlistedHosts(request.kind(), request.run(), observations);
        var hosts = observations.at(manifest.hosts());
        var former = unlisted.former(hosts);
        var question = new ApiRequest(
                manifest, hosts, request.kind(), request.run().files(), false, false, unlisted.toApi(former));
        var api = HostObservations.begin("cluster: observe API", look -> Async.function(look::observeApi, question))
                .get();
        return unlisted.withLeaving(new ClusterFacts(hosts, api, former), leaving -> {});
    }
}
