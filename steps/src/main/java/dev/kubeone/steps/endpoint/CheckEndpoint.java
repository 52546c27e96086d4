package dev.kubeone.steps.endpoint;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Checks from a node that the new API endpoint works, before any node depends on it. */
public final class CheckEndpoint implements Step<CheckEndpoint.Inputs>, ScriptStep {

    public record Inputs(String endpoint, int endpointPort) {}

    @Override
    public StepKind kind() {
        return StepKind.GATE;
    }

    @Override
    public String title() {
        return "check the new API endpoint";
    }

    public Optional<PlannedStep> planned(ClusterView view, HostView host) {
        var endpoint = view.manifest().apiEndpoint();
        return Need.of(this, host, "every node must reach it before the first one is moved")
                .inputs(new Inputs(endpoint.host(), endpoint.port()))
                .timeoutSeconds(180)
                .attempts(3)
                .interruptible()
                .planned();
    }

    @Override
    public boolean readOnly() {
        return true;
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("endpoint/own-endpoint.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
