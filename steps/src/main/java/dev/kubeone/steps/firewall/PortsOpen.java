package dev.kubeone.steps.firewall;

import static dev.kubeone.steps.firewall.FirewallCheck.FIREWALL;

import dev.kubeone.model.manifest.HostPolicy;
import dev.kubeone.steps.firewall.FirewallCheck.Port;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks that neither the network nor an iptables rule blocks a node's ports for the other hosts. */
public final class PortsOpen extends HostGuard {
    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        // On a node, the host's rules are mixed with the rules for pods.
        if (host.member() || willBeOpened(view, host)) {
            return Optional.empty();
        }
        var needed = ConnectionObserver.ports(host.controlPlane());
        var refused = FIREWALL.of(host).filtered().stream()
                .filter(port -> needed.contains(port.number()))
                .toList();
        if (!refused.isEmpty()) {
            return Problem.of(
                    "iptables blocks other hosts from port " + ports(refused) + " ("
                            + refused.get(0).detail() + ")",
                    "allow the cluster's hosts and pods before that rule, for example iptables -I INPUT -s NETWORK -j ACCEPT,"
                            + " and save the rules");
        }
        var closed = tried(host, true);
        return closed.isEmpty()
                ? Optional.empty()
                : Problem.of(
                        "other hosts cannot connect to port " + ports(closed) + ": "
                                + closed.stream().map(Port::detail).distinct().collect(Collectors.joining("; ")),
                        "allow traffic between the cluster's hosts; check the host firewall, the provider's security groups,"
                                + " and privateAddress");
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return view.servingHosts().stream()
                .filter(host -> !host.member())
                .flatMap(host -> tried(host, false).stream()
                        .map(unknown ->
                                host.name() + ": could not check connectivity to the other hosts: " + unknown.detail()))
                .toList();
    }

    /**
     * Returns the closed ports if {@code known} is set, and otherwise the reasons why connectivity could not be
     * checked.
     */
    private static List<Port> tried(HostView host, boolean known) {
        return FIREWALL.of(host).closed().stream()
                .filter(port -> port.number().isEmpty() != known)
                .toList();
    }

    /** The run opens the ports in ufw and firewalld unless the firewall is user-managed. */
    private static boolean willBeOpened(ClusterView view, HostView host) {
        return !FIREWALL.of(host).active().isEmpty()
                && view.manifest().hostPolicy().firewall() != HostPolicy.Firewall.keep;
    }

    private static String ports(List<Port> closed) {
        return closed.stream().map(Port::number).collect(Collectors.joining(", "));
    }
}
