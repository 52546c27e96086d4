package dev.kubeone.steps.rotation;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Updates the ConfigMaps that contain the CAs. It runs on one control plane. */
public final class PublishCa implements Step<PublishCa.Inputs>, ScriptStep {

    public record Inputs() {}

    @Override
    public String title() {
        return "publish the CAs in the cluster";
    }

    public Optional<PlannedStep> planned(HostView host) {
        return Need.of(this, host, "pods, joining nodes and aggregated API servers read them from ConfigMaps")
                .inputs(new Inputs())
                .timeoutSeconds(420)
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
