package dev.kubeone.steps.os;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.stream.Collectors;

/** cgroup v1 works, but Kubernetes is about to leave it. */
public final class CgroupVersion implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        var hosts = view.hosts().stream()
                .filter(host -> host.facts().machine().cgroupVersion() == 1)
                .map(host -> host.name())
                .collect(Collectors.joining(", "));
        return hosts.isEmpty()
                ? List.of()
                : List.of(
                        hosts
                                + ": cgroup v1; deprecated in Kubernetes 1.35, from which on kubeadm's SystemVerification is skipped there; plan for a newer operating system");
    }
}
