package dev.kubeone.steps.nodes;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.Optional;

/** Recreates the deleted Node object of a member host. A host that has since been renamed cannot register. */
@Does("register the node again")
public final class RegisterNode implements HostScript<RegisterNode.Inputs> {
    public record Inputs(String node) {}

    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return host.member();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return host.nodeMissing(view) && !host.renamed()
                ? Need.of(this, host, "its Node object " + host.nodeName() + " is missing")
                        .inputs(new Inputs(host.nodeName()))
                        .timeoutSeconds(180)
                        .attempts(3)
                        .skippable()
                        .planned()
                : Optional.empty();
    }
}
