package dev.kubeone.steps.firewall;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Firewalls, packet filter rules and listening ports. */
@Uses("firewall/forwarding.sh")
public final class FirewallCheck extends HostCheck<FirewallCheck.Facts> {
    public static final FirewallCheck FIREWALL = new FirewallCheck();

    /**
     * @param active ufw or firewalld
     * @param filtered ports that iptables closes to all other hosts, each with the rule
     * @param closed from {@link ConnectionObserver}: ports that other hosts cannot connect to, each with the hosts and the
     *     error; without a number, why the connections could not be tested
     * @param listeners ports in use on a host that is not a node, each with the process
     * @param forwardingRules rules and policies that drop forwarded packets
     */
    public record Facts(
            List<String> active,
            List<Port> filtered,
            List<Port> closed,
            List<Port> listeners,
            List<String> forwardingRules) {}

    public record Port(String number, String detail) {}

    private FirewallCheck() {
        super("firewall", "the firewall", Facts.class, 45);
        guard(Scope.INSTALL, new PortsOpen());
        guard(Scope.JOIN, new FreePorts());
    }

    @Override
    public Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        return Map.of(
                "PORTS", FreePorts.CONTROL_PLANE.stream().map(String::valueOf).collect(Collectors.joining(" ")));
    }

    @Override
    public Stream<String> takeover(KubeOneCluster manifest, HostView host) {
        var policy = switch (manifest.hostPolicy().firewall()) {
            case open ->
                "rules that allow the cluster's hosts and pods are added until a reset; other rules are unchanged";
            case keep -> "it is left unchanged; you must allow traffic from the cluster's hosts and pods";
            case disable -> "it is disabled until a reset";
        };
        return Stream.concat(
                of(host).active().stream().map(name -> name + " is active: " + policy),
                of(host).forwardingRules().stream()
                        .map(rule -> rule
                                + "; it is left unchanged, and pods have no connectivity unless an earlier rule accepts packets from and to "
                                + manifest.clusterNetwork().podSubnet()));
    }
}
