package dev.kubeone.steps.join;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;
import java.util.Set;

/** Joins a worker node. */
@Does(value = "join as a worker", startsNode = true)
public final class JoinWorker implements HostScript<Join.Inputs> {

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return Join.needed(this, view, host);
    }

    @Override
    public Script script(String variant) {
        return Join.script();
    }

    @Override
    public Set<String> secrets() {
        return Join.SECRETS;
    }

    @Override
    public StepResult run(StepContext context, Join.Inputs inputs) {
        return new Join(context, false).run(inputs);
    }
}
