package dev.kubeone.steps.endpoint;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Updates the ConfigMaps that contain the API endpoint. It runs on one control plane. */
@Does("publish the new API endpoint and restart kube-proxy")
@Uses("kubernetes/config-maps.sh")
public final class PublishEndpoint implements ScriptStep<PublishEndpoint.Inputs> {

    public record Inputs(String server) {}

    public Optional<PlannedStep> planned(ClusterView view, HostView host) {
        return Need.of(this, host, "kube-proxy and joining nodes read it from ConfigMaps")
                .inputs(new Inputs("https://" + view.manifest().controlPlaneEndpoint()))
                .timeoutSeconds(1800)
                .attempts(3)
                .skippable()
                .planned();
    }
}
