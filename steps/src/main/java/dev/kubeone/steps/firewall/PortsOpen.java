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

/** Nothing between the cluster's hosts, and no rule of iptables on one of them, closes the ports of a node to the others. */
public final class PortsOpen extends HostGuard {
    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        // On a node the rules of pods are among the others.
        if (host.member() || willBeOpened(view, host)) {
            return Optional.empty();
        }
        var needed = ConnectionObserver.ports(host.controlPlane());
        var refused = FIREWALL.of(host).filtered().stream()
                .filter(port -> needed.contains(port.number()))
                .toList();
        if (!refused.isEmpty()) {
            return Problem.of(
                    "iptables lets no other host reach port " + ports(refused) + " ("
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
                        "let the cluster's hosts reach each other: look at the host's firewall, the security groups of its"
                                + " provider, and whether privateAddress is right");
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return view.hosts().stream()
                .filter(host -> !host.member())
                .flatMap(host -> tried(host, false).stream()
                        .map(unknown ->
                                host.name() + ": whether the cluster's hosts reach each other was not tried there: "
                                        + unknown.detail()))
                .toList();
    }

    /** What came of trying connections: ports that are closed, or why it is not known. */
    private static List<Port> tried(HostView host, boolean known) {
        return FIREWALL.of(host).closed().stream()
                .filter(port -> port.number().isEmpty() != known)
                .toList();
    }

    /** What ufw and firewalld refuse they are told to let in, unless somebody else sees to them. */
    private static boolean willBeOpened(ClusterView view, HostView host) {
        return !FIREWALL.of(host).active().isEmpty()
                && view.manifest().hostPolicy().firewall() != HostPolicy.Firewall.keep;
    }

    private static String ports(List<Port> closed) {
        return closed.stream().map(Port::number).collect(Collectors.joining(", "));
    }
}
