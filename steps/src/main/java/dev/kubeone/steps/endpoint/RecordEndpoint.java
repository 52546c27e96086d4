package dev.kubeone.steps.endpoint;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;

/** Completes a change of the API endpoint, and reports when the old one can be removed. */
@Does("store the new API endpoint in kubeadm's configuration")
public final class RecordEndpoint implements ScriptStep<RecordEndpoint.Inputs> {

    public record Inputs(String kubeadmConfig, String advice) {}

    public Optional<PlannedStep> planned(ClusterView view, HostView host, List<String> previous) {
        var others = view.unlisted().nodes().stream().map(node -> node.name()).toList();
        var advice = "the API endpoint is now " + view.manifest().controlPlaneEndpoint() + "; "
                + String.join(" and ", previous)
                + " can be removed once all users have a new kubeconfig (kubeone-client kubeconfig "
                + view.manifest().name() + ")"
                + (others.isEmpty()
                        ? ""
                        : " and these nodes that are not in the manifest are removed: " + String.join(", ", others));
        return Need.of(this, host, "joins and upgrades read it from there")
                .inputs(new Inputs(new KubeadmConfig(view).upgrade(host), advice))
                .timeoutSeconds(180)
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var result = context.runJob(script(""), inputs);
        return new StepResult(result.changed(), result.message(), result.hostMs(), List.of(inputs.advice()));
    }
}
