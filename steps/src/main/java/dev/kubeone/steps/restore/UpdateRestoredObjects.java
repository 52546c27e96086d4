package dev.kubeone.steps.restore;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.endpoint.PreviousEndpoints;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;

/** Gives the restored objects the current API endpoint, and deletes the Nodes that were removed after the backup. */
public final class UpdateRestoredObjects implements Step<UpdateRestoredObjects.Inputs>, ScriptStep {
    public record Inputs(String endpoint, List<String> removedNodes) {}

    @Override
    public String title() {
        return "update the restored endpoint and Nodes";
    }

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

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("kubernetes/config-maps.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
