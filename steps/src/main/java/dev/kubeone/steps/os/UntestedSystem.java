package dev.kubeone.steps.os;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Warns, once for all new hosts, about operating system releases on which the tests have never run. */
final class UntestedSystem implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        var hosts = view.servingHosts().stream()
                .filter(host -> host.supported() && !host.member())
                .filter(host -> !host.family().tested().contains(release(host)))
                .collect(Collectors.groupingBy(
                        UntestedSystem::release,
                        TreeMap::new,
                        Collectors.mapping(HostView::name, Collectors.joining(", "))));
        var systems = hosts.entrySet().stream()
                .map(system -> system.getKey() + " (" + system.getValue() + ")")
                .collect(Collectors.joining(", "));
        return hosts.isEmpty()
                ? List.of()
                : List.of("kubeone has not been tested on " + systems
                        + "; try a test cluster first, and see docs/getting-started/install.md#host-systems");
    }

    private static String release(HostView host) {
        return (host.facts().os().id() + " " + host.facts().os().versionId()).strip();
    }
}
