package dev.kubeone.steps.endpoint;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Checks from a node that the new API endpoint works, before any node depends on it. */
@Does(value = "check the new API endpoint", gate = true, readOnly = true)
@Uses("endpoint/own-endpoint.sh")
public final class CheckEndpoint implements ScriptStep<CheckEndpoint.Inputs> {

    public record Inputs(String endpoint, int endpointPort) {}

    public Optional<PlannedStep> planned(ClusterView view, HostView host) {
        var endpoint = view.manifest().apiEndpoint();
        return Need.of(this, host, "every node must reach it before the first one is moved")
                .inputs(new Inputs(endpoint.host(), endpoint.port()))
                .timeoutSeconds(180)
                .attempts(3)
                .interruptible()
                .planned();
    }
}
