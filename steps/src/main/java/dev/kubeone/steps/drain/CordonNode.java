package dev.kubeone.steps.drain;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Cordons a node that will be removed, so that the pods of the nodes before it do not move there. Its own pods keep running. */
@Does("cordon the node")
public final class CordonNode implements HostStep<CordonNode.Inputs> {

    public record Inputs(String node) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return host.node() == null || !host.node().schedulable()
                ? Optional.empty()
                : Need.of(this, host, "evicted pods must not move to a node that leaves")
                        .inputs(new Inputs(host.nodeName()))
                        .timeoutSeconds(60)
                        .attempts(6)
                        .skippable()
                        .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        try (var api = context.api()) {
            var cordon = api.nodes()
                    .cordon(
                            inputs.node(),
                            context.input().runId() + "/"
                                    + context.input().step().id());
            return new StepResult(cordon.now(), cordon.now() ? "node cordoned" : "already cordoned", 0);
        }
    }
}
