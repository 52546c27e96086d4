package dev.kubeone.steps.nodes;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Deletes the Node object of a host that is removed from the cluster. */
@Does("remove the node")
public final class RemoveNode implements HostStep<RemoveNode.Inputs> {
    /** @param serverNames the addresses of a control plane that leaves, which future API server certificates must not have */
    public record Inputs(String node, Optional<List<String>> serverNames) {}

    /** If the API is unavailable, the node may still exist. */
    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return view.facts().api().reachable();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return host.node() == null
                ? Optional.empty()
                : Need.of(this, host, "the cluster still has node " + host.nodeName())
                        .inputs(new Inputs(host.nodeName(), serverNames(view, host)))
                        .timeoutSeconds(60)
                        .attempts(3)
                        .skippable()
                        .planned();
    }

    private static Optional<List<String>> serverNames(ClusterView view, HostView host) {
        var wanted = new KubeadmConfig(view).names();
        return Optional.of(
                        Stream.of(host.config().publicAddress(), host.config().privateAddress())
                                .map(name -> name.toLowerCase(Locale.ROOT))
                                .filter(name -> host.controlPlane() && !wanted.contains(name))
                                .distinct()
                                .toList())
                .filter(names -> !names.isEmpty());
    }

    /** Plans the step for the Node of another host, or for one that could not be observed. */
    public Optional<PlannedStep> planned(HostView on, String node, String reason) {
        return Need.of(this, on, reason)
                .title("remove node " + node)
                .after(node)
                .inputs(new Inputs(node, Optional.empty()))
                .timeoutSeconds(60)
                .attempts(10)
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        try (var api = context.api()) {
            inputs.serverNames().ifPresent(api.kubeadmAddons()::removeServerNames);
            var removed = api.nodes().remove(inputs.node());
            return new StepResult(removed, removed ? "node removed" : "already removed", 0);
        }
    }
}
