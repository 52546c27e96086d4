package dev.kubeone.steps.drain;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.kubernetes.Cordon;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports nodes that the run will not repair or uncordon: nodes that are not in the manifest, and nodes that kubeone
 * did not cordon.
 */
public final class ForeignCordons implements Guard {
    private final boolean drains;

    /** @param drains whether the run drains nodes */
    public ForeignCordons(boolean drains) {
        this.drains = drains;
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var nodes = view.facts().api().nodes();
        return !drains || nodes.isEmpty() || nodes.stream().anyMatch(node -> node.schedulable() || ours(node))
                ? List.of()
                : List.of(blocker(
                        "",
                        "all nodes are cordoned, so evicted pods cannot be rescheduled",
                        "uncordon the healthy nodes: kubectl uncordon NODE"));
    }

    @Override
    public List<String> warnings(ClusterView view) {
        var ours = view.servingHosts().stream()
                .filter(host -> host.node() != null)
                .map(host -> host.node().name())
                .collect(Collectors.toSet());
        var nodes = view.facts().api().nodes();
        var others = nodes.stream()
                .filter(node -> !ours.contains(node.name()) && !view.unlisted().listed(node))
                .toList();
        return Stream.concat(notReady(others), closed(nodes)).toList();
    }

    private static Stream<String> notReady(List<NodeFacts> others) {
        return others.stream()
                .filter(node -> !node.ready())
                .map(node -> node.name() + " is not Ready; it is not in the manifest, so the run does not repair it");
    }

    private static Stream<String> closed(List<NodeFacts> nodes) {
        return nodes.stream()
                .filter(node -> !node.schedulable() && !ours(node))
                .map(node -> node.name() + " is cordoned, but not by kubeone; it remains cordoned");
    }

    private static boolean ours(NodeFacts node) {
        return node.annotations().containsKey(Cordon.CORDONED);
    }
}
