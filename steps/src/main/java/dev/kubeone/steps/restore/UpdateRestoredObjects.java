package dev.kubeone.steps.restore;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.endpoint.PreviousEndpoints;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.List;
import java.util.Optional;

/** Gives the restored objects the current API endpoint, and deletes the Nodes that were removed after the backup. */
@Does("update the restored endpoint and Nodes")
@Uses("kubernetes/config-maps.sh")
public final class UpdateRestoredObjects implements ScriptStep<UpdateRestoredObjects.Inputs> {
    public record Inputs(String endpoint, List<String> removedNodes) {}

    public Optional<PlannedStep> planned(ClusterView view, HostView host, List<String> removedNodes) {
        // A restore does not move the hosts to the manifest's endpoint.
        var endpoint = PreviousEndpoints.on(view, host).orElse(view.manifest().controlPlaneEndpoint());
        return Need.of(
                        this,
                        host,
                        "the API endpoint is " + endpoint
                                + (removedNodes.isEmpty()
                                        ? ""
                                        : "; deletes the Nodes " + RestoreLoss.listed(removedNodes)))
                .inputs(new Inputs(endpoint, removedNodes))
                .timeoutSeconds(900)
                .skippable()
                .planned();
    }
}
