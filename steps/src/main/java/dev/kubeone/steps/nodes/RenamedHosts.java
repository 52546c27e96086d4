package dev.kubeone.steps.nodes;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports hosts that were renamed after joining. The API server rejects a kubelet that starts under a different name.
 */
public final class RenamedHosts implements Guard {
    private final boolean restarts;

    /** @param restarts whether the run restarts kubelets, which would permanently break renamed nodes */
    public RenamedHosts(boolean restarts) {
        this.restarts = restarts;
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return restarts
                ? renamed(view)
                        .map(host -> blocker(host.name(), why(host), next(host)))
                        .toList()
                : List.of();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return restarts
                ? List.of()
                : renamed(view)
                        .map(host -> host.name() + ": " + why(host) + "; " + next(host))
                        .toList();
    }

    private static Stream<HostView> renamed(ClusterView view) {
        return view.servingHosts().stream().filter(HostView::renamed);
    }

    private static String why(HostView host) {
        return "the host was renamed to " + host.facts().cluster().registersAs() + " but its node is " + host.nodeName()
                + ", so the kubelet will fail on its next start";
    }

    private static String next(HostView host) {
        return "restore the hostname: hostnamectl set-hostname " + host.nodeName()
                + "; or reset the host and rejoin it";
    }
}
