package dev.kubeone.steps.plan;

import dev.kubeone.model.plan.Blocker;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A guard for hosts that are not nodes yet. It blocks the installation of a new cluster. For an existing cluster it only
 * warns, because that cluster may have been set up to handle the problem.
 */
public record BareHostGuard(String name, BiFunction<ClusterView, HostView, Stream<Problem>> rule) implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return exists(view) ? List.of() : each(view, this::blocker);
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return exists(view)
                ? each(view, (host, problem) -> host + ": " + problem.why() + ": " + problem.next())
                : List.of();
    }

    private static boolean exists(ClusterView view) {
        return view.facts().api().reachable() || view.servingHosts().stream().anyMatch(HostView::member);
    }

    private <T> List<T> each(ClusterView view, BiFunction<String, Problem, T> report) {
        return view.servingHosts().stream()
                .filter(host -> !host.member())
                .flatMap(host -> rule.apply(view, host).map(problem -> report.apply(host.name(), problem)))
                .toList();
    }
}
