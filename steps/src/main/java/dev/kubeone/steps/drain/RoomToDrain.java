package dev.kubeone.steps.drain;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Warns if a budget needs replacements of evicted pods to start, while no other node accepts pods. It does not block,
 * because the pods may tolerate a taint, or an autoscaler may add a node.
 */
public final class RoomToDrain implements Guard {
    /** Its pods tolerate the taint of control planes. */
    private static final String DNS = "kube-system/coredns";

    private final BiPredicate<ClusterView, HostView> drained;

    /** @param drained whether the run drains a host's node */
    public RoomToDrain(BiPredicate<ClusterView, HostView> drained) {
        this.drained = drained;
    }

    @Override
    public List<String> warnings(ClusterView view) {
        var nodes = view.facts().api().nodes();
        var open = nodes.stream()
                .filter(RoomToDrain::acceptsPods)
                .map(NodeFacts::name)
                .toList();
        return view.servingHosts().stream()
                .filter(host -> nodes.size() > 1 && open.stream().allMatch(host.nodeName()::equals))
                .filter(host -> drained.test(view, host))
                .flatMap(host -> blocking(view, host.nodeName()))
                .toList();
    }

    /** {@link BudgetsCanBeMet} reports a budget that requires all of its pods. */
    private static Stream<String> blocking(ClusterView view, String node) {
        return view.facts().api().safety().budgets().stream()
                .filter(budget ->
                        budget.onlyNode().equals(node) && !budget.name().equals(DNS))
                .filter(budget -> budget.wanted() > 0 && budget.wanted() < budget.expected())
                .map(
                        budget -> "budget " + budget.name() + " (" + budget.rule() + ") will block the drain of " + node
                                + " unless its pods tolerate a taint, because no other node accepts pods; add a worker node or relax the budget");
    }

    private static boolean acceptsPods(NodeFacts node) {
        return node.ready()
                && node.schedulable()
                && node.taints().stream().allMatch(taint -> taint.effect().equals("PreferNoSchedule"));
    }
}
