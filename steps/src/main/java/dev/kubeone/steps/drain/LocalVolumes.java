package dev.kubeone.steps.drain;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Loss;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Blocks the removal of a host that has bound local volumes, whose pods cannot run anywhere else. */
public final class LocalVolumes implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return view.accepts(Loss.volumes)
                ? List.of()
                : view.leaving().stream()
                        .flatMap(host -> problem(view, host).stream()
                                .map(why -> blocker(
                                        host.name(),
                                        why,
                                        "move the data and delete the claims, or keep the host in the manifest; "
                                                + Loss.volumes.advice())))
                        .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return view.accepts(Loss.volumes)
                ? view.leaving().stream()
                        .flatMap(host -> problem(view, host).stream()
                                .map(why -> host.name() + ": " + why + " until you delete the claims"))
                        .toList()
                : List.of();
    }

    private static Optional<String> problem(ClusterView view, HostView host) {
        var volumes = view.facts().api().safety().contents().localVolumes();
        var claims = Stream.ofNullable(host.node())
                .flatMap(node -> Stream.of(node.name(), node.labels().getOrDefault("kubernetes.io/hostname", "")))
                .distinct()
                .flatMap(name -> volumes.getOrDefault(name, List.of()).stream())
                .sorted()
                .collect(Collectors.joining(", "));
        return claims.isEmpty()
                ? Optional.empty()
                : Optional.of("the host has the local volumes of the claims " + claims
                        + ", so their pods cannot run on another node");
    }
}
