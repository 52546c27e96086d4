package dev.kubeone.steps.etcd.space;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Proves that etcd accepts writes again. */
@Does(value = "check that etcd accepts writes", gate = true)
public final class CheckEtcdWrites implements ClusterStep<CheckEtcdWrites.Inputs> {

    public record Inputs() {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return EtcdQuota.exceeded(view)
                ? Need.of(this, "later steps write to the Kubernetes API")
                        .timeoutSeconds(300)
                        .planned()
                : Optional.empty();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var members = EtcdMaintainer.of(context).proveWrite();
        return new StepResult(false, "a write succeeded on " + Count.of(members, "member"), 0);
    }
}
