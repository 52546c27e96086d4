package dev.kubeone.steps.operation.reset;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Determines which control plane hosts remove their etcd member during a sequential reset. etcd allows a removal only
 * if the remaining members keep quorum, and the last member cannot be removed. From the first host that cannot leave,
 * hosts are reset without removing their member.
 */
public final class EtcdShrinking {
    private final Set<String> leaving = new HashSet<>();

    /** @param order the order in which the control plane hosts are reset */
    public EtcdShrinking(ClusterView view, List<HostView> order) {
        if (!view.facts().api().reachable()) {
            return;
        }
        var living = (int) order.stream().filter(EtcdShrinking::lives).count();
        var members = (int) view.controlPlanes().stream()
                .filter(host ->
                        !host.facts().reachable() || host.facts().cluster().etcdData())
                .count();
        for (var host : order) {
            if (!lives(host)) {
                continue;
            }
            living--;
            members--;
            if (living < members / 2 + 1) {
                return;
            }
            leaving.add(host.name());
        }
    }

    public boolean leaves(HostView host) {
        return leaving.contains(host.name());
    }

    private static boolean lives(HostView host) {
        return host.facts().reachable()
                && host.facts().cluster().etcdData()
                && host.facts().cluster().complete();
    }
}
