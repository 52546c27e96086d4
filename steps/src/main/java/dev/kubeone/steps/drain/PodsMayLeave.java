package dev.kubeone.steps.drain;

import dev.kubeone.model.manifest.DrainPolicy.Then;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Checks that the drain policy allows evicting all affected pods. Waiting does not resolve a violation. */
public final class PodsMayLeave implements Guard {
    private final BiPredicate<ClusterView, HostView> drained;

    /** @param drained whether the run drains a host's node */
    public PodsMayLeave(BiPredicate<ClusterView, HostView> drained) {
        this.drained = drained;
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return view.manifest().drain().then() == Then.park
                ? kept(view)
                        .map(pods -> blocker(
                                pods.node(), pods.why(), "delete the pods, or set that field to evict in the manifest"))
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
