package dev.kubeone.steps.endpoint;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Updates the ConfigMaps that contain the API endpoint. It runs on one control plane. */
public final class PublishEndpoint implements Step<PublishEndpoint.Inputs>, ScriptStep {

    public record Inputs(String server) {}

    @Override
    public String title() {
        return "publish the new API endpoint and restart kube-proxy";
    }

    public Optional<PlannedStep> planned(ClusterView view, HostView host) {
        return Need.of(this, host, "kube-proxy and joining nodes read it from ConfigMaps")
                .inputs(new Inputs("https://" + view.manifest().controlPlaneEndpoint()))
                .timeoutSeconds(1800)
                .attempts(3)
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
