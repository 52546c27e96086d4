package dev.kubeone.steps.drain;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubernetes.Cordon;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.Optional;

/** Uncordons a node if kubeone cordoned it. */
public final class UncordonNode implements HostStep<UncordonNode.Inputs> {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final DrainNode DRAIN = new DrainNode();

    public record Inputs(String node) {}

    @Override
    public String title() {
        return "uncordon the node";
    }

    /** Needed after a drain, or if an earlier run left the node cordoned. */
    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        if (DRAIN.needed(view, host).isPresent()) {
            var byOthers = host.node() != null && !host.node().schedulable() && !cordonedByUs(host);
            return planned(
                    host, byOthers ? "only waits for Ready and keeps the pre-existing cordon" : "the node was drained");
        }
        return cordonedByUs(host) ? planned(host, "an earlier run left it cordoned") : Optional.empty();
    }

    /** Plans the step regardless of the host's state. */
    public Optional<PlannedStep> planned(HostView host, String reason) {
        return Need.of(this, host, reason)
                .inputs(new Inputs(host.nodeName()))
                .timeoutSeconds(420)
                .attempts(6)
                .skippable()
                .planned();
    }

    public static boolean cordonedByUs(HostView host) {
        return host.node() != null
                && !host.node().schedulable()
                && host.node().annotations().containsKey(Cordon.CORDONED);
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var node = inputs.node();
        context.progress().await("node " + node + " to be Ready", LIMIT, () -> {
            try (var api = context.api()) {
                return api.nodes().whyNotReady(node);
            }
        });
        try (var api = context.api()) {
            var opened = api.nodes().uncordon(node);
            return new StepResult(
                    opened, opened ? "node uncordoned" : "unchanged: the node was not cordoned by kubeone", 0);
        }
    }
}
