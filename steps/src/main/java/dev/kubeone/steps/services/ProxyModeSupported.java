package dev.kubeone.steps.services;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Blocks a mode of kube-proxy that a kernel or the Kubernetes release lacks, and names what a change of the mode affects. */
final class ProxyModeSupported implements Guard {
    private static final Pattern BEFORE_NFTABLES = Pattern.compile("([34]\\.\\d+|5\\.(\\d|1[0-2]))(\\D.*)?");
    private static final Pattern WITHOUT_IPVS = Pattern.compile("1\\.[4-9]\\d\\..*");
    private static final String LOOPBACK = "NodePorts do not respond on 127.0.0.1";
    private static final Map<String, String> ENTERING = Map.of(
            "nftables",
                    LOOPBACK
                            + " or, unless nodePortAddresses is set, on a node's secondary addresses; host firewalls must allow NodePorts, because kube-proxy adds no accept rules",
            "ipvs", LOOPBACK + "; every node has the addresses of all Services",
            "iptables", "NodePorts respond on all addresses of a node, including 127.0.0.1");

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var wanted = SwitchKubeProxy.wantedMode(view);
        var hosts = view.servingHosts().stream().filter(HostView::observed).toList();
        var ipvs = wanted.equals(Optional.of("ipvs")) || hosts.stream().anyMatch(host -> runs(host, "ipvs"));
        if (ipvs && WITHOUT_IPVS.matcher(view.version()).matches()) {
            return List.of(
                    blocker(
                            "",
                            "kube-proxy of Kubernetes " + view.version() + " does not support ipvs mode",
                            "set clusterNetwork.kubeProxy to {nftables: {}} and run kubeone-client apply with the current Kubernetes version, then upgrade"));
        }
        return wanted.stream()
                .flatMap(mode -> hosts.stream()
                        .filter(host -> !runs(host, mode))
                        .flatMap(host -> kernel(host, mode).map(problem -> blocker(host.name(), problem)).stream()))
                .toList();
    }

    private static boolean runs(HostView host, String mode) {
        return ServicesCheck.SERVICES.of(host).proxyMode().equals(Optional.of(mode));
    }

    private static Optional<Problem> kernel(HostView host, String mode) {
        var kernel = host.facts().machine().kernel();
        if (mode.equals("nftables") && BEFORE_NFTABLES.matcher(kernel).matches()) {
            return Problem.of(
                    "kube-proxy's nftables mode requires kernel 5.13 or newer, but the host runs " + kernel,
                    "upgrade the kernel, or set clusterNetwork.kubeProxy to {iptables: {}}");
        }
        return mode.equals("ipvs") && ServicesCheck.SERVICES.of(host).lacksIpvs()
                ? Problem.of(
                        "kube-proxy's ipvs mode requires the module ip_vs, which kernel " + kernel + " lacks",
                        "install the kernel's modules, or set clusterNetwork.kubeProxy to {iptables: {}}")
                : Optional.empty();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        var network = view.manifest().clusterNetwork();
        var to = network.kubeProxy().mode();
        return view.servingHosts().stream()
                .flatMap(host -> SwitchKubeProxy.previousMode(view, host).stream())
                .distinct()
                .map(from -> "kube-proxy changes from " + from + " to " + to + " mode, in which " + ENTERING.get(to)
                        + (from.equals("ipvs")
                                ? "; open connections to Services are closed, and the IPVS scheduler does not apply"
                                : "")
                        + (network.cni().canal() == null ? "" : "; " + effectOnCanal(to)))
                .toList();
    }

    private static String effectOnCanal(String mode) {
        return mode.equals("ipvs")
                ? "Canal must use its iptables data plane, and if it uses nftables now, NetworkPolicies lapse on each node for a moment"
                : "Canal keeps its data plane, which is recorded as nftablesMode in the FelixConfiguration default";
    }
}
