package dev.kubeone.steps.os;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.stream.Collectors;

/** Warns about cgroup v1, which works but is deprecated in Kubernetes. */
public final class CgroupVersion implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        var hosts = view.servingHosts().stream()
                .filter(host -> host.facts().machine().cgroupVersion() == 1)
                .map(host -> host.name())
                .collect(Collectors.joining(", "));
        return hosts.isEmpty()
                ? List.of()
                : List.of(
                        hosts
                                + ": cgroup v1 is deprecated in Kubernetes 1.35, and from that version kubeadm's SystemVerification is skipped on such hosts; plan an operating system upgrade");
    }
}
