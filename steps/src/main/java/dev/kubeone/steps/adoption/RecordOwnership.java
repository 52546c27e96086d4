package dev.kubeone.steps.adoption;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.Optional;

/** Gives an adopted node the markers of a node that a run has joined. */
@Does("record ownership")
public final class RecordOwnership implements HostScript<RecordOwnership.Inputs> {
    public record Inputs(String cluster) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var name = view.manifest().name();
        return Need.of(this, host, "the host is not marked as a node of " + name)
                .inputs(new Inputs(name))
                .timeoutSeconds(120)
                .planned();
    }
}
