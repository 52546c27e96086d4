package dev.kubeone.steps.rotation;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Updates the ConfigMaps that contain the CAs. It runs on one control plane. */
@Does("publish the CAs in the cluster")
@Uses("kubernetes/config-maps.sh")
public final class PublishCa implements ScriptStep<PublishCa.Inputs> {

    public record Inputs() {}

    public Optional<PlannedStep> planned(HostView host) {
        return Need.of(this, host, "pods, joining nodes and aggregated API servers read them from ConfigMaps")
                .inputs(new Inputs())
                .timeoutSeconds(420)
                .skippable()
                .planned();
    }
}
