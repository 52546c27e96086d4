package dev.kubeone.steps.drain;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.manifest.DrainPolicy.Then;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.kubernetes.Cordon;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what would stall a drain. */
public final class DrainGuards {
    private DrainGuards() {}

    /**
     * Checks that admission webhooks will not block the run. An unavailable webhook rejects changes to nodes and pods,
     * including evictions. A webhook that intercepts its own pods cannot recover if they all run on a drained node.
     */
    public static final class WebhooksAnswer implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            var safety = view.facts().api().safety();
            var silent = safety.webhooks().stream()
                    .map(webhook -> blocker(
                            "",
                            webhook + " has no ready pod, so the API server rejects all requests that it matches",
                            "restore its Service, or delete the webhook configuration"));
            var alone = safety.webhooksOnOneNode().stream()
                    .map(
                            webhook -> blocker(
                                    "",
                                    webhook
                                            + " intercepts its own pods and has no replica on another node, so they cannot be recreated after eviction",
                                    "run the pods on two nodes, or exempt them with the webhook's namespaceSelector or objectSelector"));
            return Stream.concat(silent, alone).toList();
        }
    }

    /**
     * Checks that the drain policy allows evicting all affected pods. Waiting does not resolve a violation.
     *
     * @param drained whether the run drains a host's node
     */
    public record PodsMayLeave(BiPredicate<ClusterView, HostView> drained) implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            return view.manifest().drain().then() == Then.park
                    ? kept(view)
                            .map(pods -> blocker(
                                    pods.node(),
                                    pods.why(),
                                    "delete the pods, or set that field to evict in the manifest"))
                            .toList()
                    : List.of();
        }

        @Override
        public List<String> warnings(ClusterView view) {
            return view.manifest().drain().then() == Then.skip
                    ? kept(view)
                            .map(pods -> pods.node() + " will be skipped: " + pods.why())
                            .toList()
                    : List.of();
        }

        private record Kept(String node, String why) {}

        /** Considers only nodes that the run drains. */
        private Stream<Kept> kept(ClusterView view) {
            var forbidden = view.facts().api().safety().forbiddenPods();
            return view.servingHosts().stream()
                    .filter(host -> host.node() != null && drained.test(view, host))
                    .flatMap(host -> forbidden.getOrDefault(host.nodeName(), List.of()).stream()
                            .map(why -> new Kept(host.name(), why)));
        }
    }

    /**
     * Warns if a budget needs replacements of evicted pods to start, while no other node accepts pods. It does not block,
     * because the pods may tolerate a taint, or an autoscaler may add a node.
     *
     * @param drained whether the run drains a host's node
     */
    public record RoomToDrain(BiPredicate<ClusterView, HostView> drained) implements Guard {
        /** Its pods tolerate the taint of control planes. */
        private static final String DNS = "kube-system/coredns";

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
                            budget -> "budget " + budget.name() + " (" + budget.rule() + ") will block the drain of "
                                    + node
                                    + " unless its pods tolerate a taint, because no other node accepts pods; add a worker node or relax the budget");
        }

        private static boolean acceptsPods(NodeFacts node) {
            return node.ready()
                    && node.schedulable()
                    && node.taints().stream().allMatch(taint -> taint.effect().equals("PreferNoSchedule"));
        }
    }

    /**
     * Reports nodes that the run will not repair or uncordon: nodes that are not in the manifest, and nodes that kubeone
     * did not cordon.
     *
     * @param drains whether the run drains nodes
     */
    public record ForeignCordons(boolean drains) implements Guard {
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
                    .filter(node ->
                            !ours.contains(node.name()) && !view.unlisted().listed(node))
                    .toList();
            return Stream.concat(notReady(others), closed(nodes)).toList();
        }

        private static Stream<String> notReady(List<NodeFacts> others) {
            return others.stream()
                    .filter(node -> !node.ready())
                    .map(node ->
                            node.name() + " is not Ready; it is not in the manifest, so the run does not repair it");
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
}
