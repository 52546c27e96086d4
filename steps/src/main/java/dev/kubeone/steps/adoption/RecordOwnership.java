package dev.kubeone.steps.adoption;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Gives an adopted node the markers of a node that a run has joined. */
public final class RecordOwnership implements HostStep<RecordOwnership.Inputs>, ScriptStep {
    public record Inputs(String cluster) {}

    @Override
    public String title() {
        return "record ownership";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var name = view.manifest().name();
        return Need.of(this, host, "the host is not marked as a node of " + name)
                .inputs(new Inputs(name))
                .timeoutSeconds(120)
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
