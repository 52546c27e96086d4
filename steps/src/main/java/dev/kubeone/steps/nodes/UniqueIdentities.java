package dev.kubeone.steps.nodes;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that node names and machine IDs are unique, as kubeadm and the kubelet require. */
public final class UniqueIdentities implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var hosts = view.servingHosts().stream()
                .filter(host -> host.facts().reachable())
                .toList();
        return Stream.concat(
                        twice(hosts, "hostname", HostView::nodeName, "set the hostname in the manifest or on the host"),
                        twice(
                                hosts,
                                "machine ID",
                                host -> host.facts().machine().machineId(),
                                "the hosts are clones; on one of them, empty /etc/machine-id and reboot"))
                .toList();
    }

    private Stream<Blocker> twice(List<HostView> hosts, String what, Function<HostView, String> identity, String next) {
        return hosts.stream()
                .collect(Collectors.groupingBy(identity, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .filter(entry -> !entry.getKey().isEmpty() && entry.getValue().size() > 1)
                .map(entry -> blocker(
                        names(entry.getValue()), "the hosts have the same " + what + " " + entry.getKey(), next));
    }

    private static String names(List<HostView> hosts) {
        return hosts.stream().map(HostView::name).collect(Collectors.joining(", "));
    }
}
