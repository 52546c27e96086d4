package dev.kubeone.steps.operation;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.Optional;

/** Writes the marker of a {@link Completion} on a host. The components are used only for planning. */
@Does("record completion")
public record RecordCompletion(String file, String marker) implements HostScript<RecordCompletion.Inputs> {
    public record Inputs(String file, String marker) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return Need.of(this, host, "the operation is not recorded as complete")
                .inputs(new Inputs(file, marker))
                .planned();
    }
}
