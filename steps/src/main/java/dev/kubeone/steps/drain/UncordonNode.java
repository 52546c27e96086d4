package dev.kubeone.steps.drain;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubernetes.Cordon;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Fault;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Uncordons a node if kubeone cordoned it, once it is Ready and its host has no new fault. */
@Does(value = "uncordon the node", needsNode = true)
public final class UncordonNode implements HostStep<UncordonNode.Inputs> {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** A kubelet that exited twice during the boot counts as failing for a minute. */
    private static final Duration SETTLING = Duration.ofSeconds(90);

    private static final DrainNode DRAIN = new DrainNode();

    /**
     * @param knownFaults the IDs of the faults with which the node was already in service
     * @param waitSeconds replaces the limits of the waits; a cancellation sets it
     */
    public record Inputs(String node, Optional<List<String>> knownFaults, Optional<Integer> waitSeconds) {}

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
        // A node that an earlier run left cordoned was never in service with its faults.
        var known = Optional.of(
                        NodeFaults.of(host.facts()).stream().map(Fault::id).toList())
                .filter(ids -> !ids.isEmpty() && !cordonedByUs(host));
        return Need.of(this, host, reason)
                .inputs(new Inputs(host.nodeName(), known, Optional.empty()))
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
        var limit = inputs.waitSeconds().map(Duration::ofSeconds);
        context.progress().await("node " + node + " to be Ready", limit.orElse(LIMIT), () -> {
            try (var api = context.api()) {
                return api.nodes().whyNotReady(node);
            }
        });
        awaitNoNewFault(context, inputs, limit.orElse(SETTLING));
        try (var api = context.api()) {
            var opened = api.nodes().uncordon(node);
            return new StepResult(
                    opened, opened ? "node uncordoned" : "unchanged: the node was not cordoned by kubeone", 0);
        }
    }

    private void awaitNoNewFault(StepContext context, Inputs inputs, Duration limit) {
        var time = context.progress().time();
        var deadline = time.now().plus(limit);
        var known = inputs.knownFaults().orElse(List.of());
        context.progress().await("the host to be healthy", limit.plus(LIMIT), () -> {
            var faults = context.faults(context.input().target()).stream()
                    .filter(fault -> !known.contains(fault.id()))
                    .toList();
            if (faults.isEmpty()) {
                return Optional.empty();
            }
            var problem = Fault.combined(faults);
            if (time.now().isAfter(deadline)) {
                throw FailureKind.WAITING_FOR_DECISION.error(
                        title(),
                        "",
                        problem.why(),
                        problem.next() + ", then retry; to use the node regardless, run kubectl uncordon "
                                + inputs.node() + " and skip the step");
            }
            return Optional.of(problem.why());
        });
    }
}
