package dev.kubeone.steps.drain;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Loss;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Blocks the removal of a host that has bound local volumes, whose pods cannot run anywhere else. */
public final class LocalVolumes implements Guard {

    /** Matches "shop/data-db-0 of StatefulSet db". */
    private static final Pattern OWNED = Pattern.compile("(\\S+)/\\S+ of (\\S+) (\\S+)");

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

    /** Returns the workloads that lose a volume, such as "StatefulSet shop/db". They do not become available again. */
    public static Stream<String> lostWorkloads(ClusterView view) {
        return view.leaving().stream()
                .flatMap(host -> claims(view, host))
                .map(OWNED::matcher)
                .filter(Matcher::matches)
                .map(claim -> claim.group(2) + " " + claim.group(1) + "/" + claim.group(3));
    }

    private static Stream<String> claims(ClusterView view, HostView host) {
        var volumes = view.facts().api().safety().contents().localVolumes();
        return Stream.ofNullable(host.node())
                .flatMap(node -> Stream.of(node.name(), node.labels().getOrDefault("kubernetes.io/hostname", "")))
                .distinct()
                .flatMap(name -> volumes.getOrDefault(name, List.of()).stream())
                .sorted();
    }

    private static Optional<String> problem(ClusterView view, HostView host) {
        var claims = claims(view, host).collect(Collectors.joining(", "));
        return claims.isEmpty()
                ? Optional.empty()
                : Optional.of("the host has the local volumes of the claims " + claims
                        + ", so their pods cannot run on another node");
    }
}
