package dev.kubeone.steps.balancer;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.scripts.Uses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The built-in API endpoint on a control plane. */
@Uses("balancer/built-in.sh")
public final class BalancerCheck extends HostCheck<BalancerCheck.Facts> {
    public static final BalancerCheck BALANCER = new BalancerCheck();

    /**
     * @param otherSubnets the host's subnets, if none of them contains the virtual IP
     * @param holds whether the host has the virtual IP
     * @param confined whether an SELinux boolean keeps haproxy from connecting to the API servers
     * @param configured whether the host was set up to serve this virtual IP
     * @param stoppedUnits on a configured host: units that are not running or not enabled
     * @param newInterface on a configured host: the interface for the virtual IP, if keepalived has another one
     * @param respondingMac on other hosts: the machine that has the virtual IP
     * @param portInUse whether another process listens on the endpoint's port
     */
    public record Facts(
            Optional<String> otherSubnets,
            boolean holds,
            boolean confined,
            boolean configured,
            List<String> stoppedUnits,
            Optional<String> newInterface,
            Optional<String> respondingMac,
            boolean portInUse) {}

    private BalancerCheck() {
        super("balancer", "the built-in API endpoint", Facts.class, 30);
        guard(Scope.CONFIGURE, new VirtualIpUsable());
    }

    @Override
    public Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        var endpoint = manifest.apiEndpoint();
        return Map.of(
                "VIRTUAL_IP",
                manifest.staticWorkers().hosts().contains(host) ? "" : endpoint.virtualIP(),
                "VIRTUAL_PORT",
                Integer.toString(endpoint.port()));
    }

    @Override
    public void findings(ClusterView view, HostView host, BiConsumer<String, Problem> report) {
        var holders = view.controlPlanes().stream()
                .filter(each -> of(each).holds())
                .map(HostView::name)
                .toList();
        if (holders.size() > 1 && holders.get(0).equals(host.name())) {
            report.accept(
                    "virtual-ip",
                    new Problem(
                            "the virtual IP " + view.manifest().apiEndpoint().virtualIP() + " is on " + holders.size()
                                    + " hosts at once: " + String.join(", ", holders),
                            "allow VRRP (IP protocol 112) to the multicast group " + BalancerFiles.GROUP
                                    + " between the control planes"));
        }
    }
}
