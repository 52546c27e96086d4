package dev.kubeone.steps.services;

import dev.kubeone.model.manifest.ClusterSubnet;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.BareHostGuard;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.scripts.Uses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether a node reaches Services. */
@Uses({"check/curl.sh", "network/pod-range.sh", "services/service-probe.sh"})
public final class ServicesCheck extends HostCheck<ServicesCheck.Facts> {
    public static final ServicesCheck SERVICES = new ServicesCheck();

    /**
     * The three failures are those of the API's Service, by cause.
     *
     * @param unrouted Service subnets without a route, on a host that is not a node
     * @param rulesMissing kube-proxy runs, but its rules lack the Service
     * @param refusedToPods the host reaches it, but the pod network does not
     * @param noProxy neither kube-proxy nor a replacement runs
     * @param dnsPacketsLost the address of CoreDNS's metrics, if responses from some of its pods time out
     * @param proxyMode the mode of the running kube-proxy
     * @param lacksIpvs whether the kernel lacks it; only checked if the manifest selects that mode
     */
    public record Facts(
            List<String> unrouted,
            Optional<FailedProbe> rulesMissing,
            Optional<FailedProbe> refusedToPods,
            Optional<FailedProbe> noProxy,
            Optional<String> dnsPacketsLost,
            Optional<String> proxyMode,
            boolean lacksIpvs) {}

    public record FailedProbe(String url, String reason) {}

    private ServicesCheck() {
        super("services", "Services", Facts.class, 45);
        guard(Scope.CONFIGURE, new ProxyModeSupported());
        guard(Scope.JOIN, new BareHostGuard("ServicesRouted", this::unrouted));
    }

    @Override
    public Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        return Map.of(
                "IPVS",
                String.valueOf(manifest.clusterNetwork().kubeProxy().ipvs() != null),
                "SERVICES",
                ClusterSubnet.of(manifest.clusterNetwork()).stream()
                        .filter(ClusterSubnet::ofServices)
                        .map(ClusterSubnet::text)
                        .collect(Collectors.joining(" ")));
    }

    /** The kernel selects a route before kube-proxy's rules rewrite the destination. */
    private Stream<Problem> unrouted(ClusterView view, HostView host) {
        return of(host).unrouted().stream()
                .filter(subnet -> !view.manifest().clusterNetwork().kubeProxy().skipInstallation())
                .map(
                        subnet -> new Problem(
                                "the host has no default route for " + (subnet.contains(":") ? "IPv6" : "IPv4")
                                        + ", so its pods could not reach the Services in " + subnet,
                                "add a default route on the interface that has the host's address; the gateway does not have to exist"));
    }

    @Override
    public void findings(ClusterView view, HostView host, BiConsumer<String, Problem> report) {
        if (!host.ready()) {
            return;
        }
        var facts = of(host);
        facts.refusedToPods()
                .ifPresent(
                        probe -> report.accept(
                                "services",
                                new Problem(
                                        "its pods cannot reach the API at " + probe.url() + ", although the host can: "
                                                + probe.reason(),
                                        "allow the pod network to connect to TCP port 6443 in the firewall of the control planes (iptables -S INPUT, nft list ruleset)")));
        facts.noProxy()
                .ifPresent(
                        probe -> report.accept(
                                "services",
                                new Problem(
                                        "Services are unreachable at " + probe.url() + ": " + probe.reason(),
                                        "kube-proxy is not running on the node; check kubectl -n kube-system get pods -l k8s-app=kube-proxy -o wide, or the log of the CNI pod on that node if it replaces kube-proxy")));
        // A changed address explains the loss and has its own finding.
        facts.dnsPacketsLost()
                .filter(address -> host.previousAddresses().isEmpty())
                .ifPresent(
                        address -> report.accept(
                                "packets",
                                new Problem(
                                        "responses from CoreDNS at " + address
                                                + " are lost for some or all of its pods",
                                        "check that the network between hosts allows overlay traffic (UDP 8472 for flannel and Cilium) and full-size packets: ping -M do -s 1472 HOST")));
    }
}
