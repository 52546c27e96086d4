package dev.kubeone.steps.operation;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Writes the marker of a {@link Completion} on a host. The components are used only for planning. */
record RecordCompletion(String file, String marker) implements HostStep<RecordCompletion.Inputs>, ScriptStep {
    public record Inputs(String file, String marker) {}

    @Override
    public String title() {
        return "record completion";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return Need.of(this, host, "the operation is not recorded as complete")
                .inputs(new Inputs(file, marker))
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
