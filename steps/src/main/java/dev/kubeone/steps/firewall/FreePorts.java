package dev.kubeone.steps.firewall;

import static dev.kubeone.steps.firewall.FirewallCheck.FIREWALL;

import dev.kubeone.steps.firewall.FirewallCheck.Port;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that the ports needed by Kubernetes and by host-network pods are not in use. */
public final class FreePorts extends HostGuard {
    /** API server, etcd client and peer, kubelet, scheduler, controller manager. */
    public static final List<Integer> CONTROL_PLANE = List.of(6443, 2379, 2380, 10250, 10259, 10257);

    private static final List<Integer> WORKER = List.of(10250);

    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var cluster = host.facts().cluster();
        // A member that a recovery retired still runs its other pods, until its join removes them.
        if (cluster.any() || (!cluster.owner().isEmpty() && !cluster.caHash().isEmpty())) {
            return Optional.empty();
        }
        var needed = new ArrayList<>(host.controlPlane() ? CONTROL_PLANE : WORKER);
        needed.addAll(ComponentPorts.onEveryNode(view));
        var taken = host.facts().machine().listeningPorts().stream()
                .filter(needed::contains)
                .sorted()
                .toList();
        return taken.isEmpty()
                ? Optional.empty()
                : Problem.of(
                        listener(host, taken.get(0)) + " is already listening on port " + taken.get(0) + others(taken),
                        "stop it, or move it to another port");
    }

    private static String listener(HostView host, int port) {
        return FIREWALL.of(host).listeners().stream()
                .filter(found -> found.number().equals(String.valueOf(port)))
                .map(Port::detail)
                .findFirst()
                .orElse("another process");
    }

    private static String others(List<Integer> taken) {
        return taken.size() == 1 ? "" : "; also in use: " + taken.subList(1, taken.size());
    }
}
