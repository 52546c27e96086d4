package dev.kubeone.lab.compare;

import dev.kubeone.catalog.objects.KubeObject;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Finds what the upstream objects define and ours lack. Workloads and containers are paired by name, then by image. */
final class Comparison {
    private static final List<BiPredicate<Workload, Workload>> SAME_WORKLOAD = List.of(
            (theirs, our) -> theirs.place().equals(our.place()),
            (theirs, our) -> theirs.name().equals(our.name()),
            (theirs, our) ->
                    theirs.kind().equals(our.kind()) && theirs.imageNames().equals(our.imageNames()),
            (theirs, our) ->
                    theirs.kind().equals(our.kind()) && !Collections.disjoint(theirs.imageNames(), our.imageNames()),
            (theirs, our) -> theirs.imageNames().equals(our.imageNames()));
    private static final List<BiPredicate<Container, Container>> SAME_CONTAINER = List.of(
            (theirs, our) -> theirs.name().equals(our.name()),
            (theirs, our) -> theirs.imageName().equals(our.imageName())
                    && theirs.mounts().keySet().equals(our.mounts().keySet()),
            (theirs, our) -> theirs.imageName().equals(our.imageName()));

    private Comparison() {}

    /** @param namespace the default for objects without a namespace */
    static List<Omission> of(List<KubeObject> upstream, List<KubeObject> ours, String namespace) {
        var workloads = Workload.in(upstream, namespace);
        var pairs = Pairing.of(workloads, Workload.in(ours, namespace), SAME_WORKLOAD);
        var rbac = new RbacComparison(new Rbac(upstream, namespace), new Rbac(ours, namespace), workloads, pairs);
        return Stream.concat(rbac.omissions(), workloads.stream().flatMap(workload -> workload(workload, pairs)))
                .distinct()
                .toList();
    }

    private static Stream<Omission> workload(Workload upstream, Map<Workload, Workload> workloads) {
        var ours = workloads.get(upstream);
        if (ours == null) {
            return Stream.of(new Omission(upstream.place(), "workload"));
        }
        var pairs = Pairing.of(upstream.containers(), ours.containers(), SAME_CONTAINER);
        return upstream.containers().stream().flatMap(container -> {
            var our = pairs.get(container);
            return our == null
                    ? Stream.of(new Omission(upstream.place(), "container " + container.name()))
                    : new ContainerComparison(upstream.place() + "/" + container.name(), container, our).omissions();
        });
    }
}
