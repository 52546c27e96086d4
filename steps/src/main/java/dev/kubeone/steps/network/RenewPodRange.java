package dev.kubeone.steps.network;

import static dev.kubeone.steps.network.NetworkCheck.NETWORK;
import static dev.kubeone.steps.services.ServicesCheck.SERVICES;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repairs a node's pod network: its addresses, if the Node was deleted and registered again with a different range; its
 * routes and rules, if a network or firewall restart removed them; and the flannel plugin binary, which no package
 * owns.
 */
@Does("repair the node's pod network")
@Uses({
    "network/pod-range.sh",
    "check/curl.sh",
    "services/service-probe.sh",
    "join/earlier-node.sh",
    "kubelet/own-pods.sh",
    "kubelet/respawn.sh"
})
public final class RenewPodRange implements HostScript<RenewPodRange.Inputs> {
    /**
     * @param alone whether there is no other node to route to
     * @param services the Service subnet; absent in histories of older versions
     */
    public record Inputs(
            String node, boolean alone, @Nullable String services) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var found = NETWORK.of(host).wrongRange().stream()
                .filter(range -> host.member())
                .map(range -> Difference.of("pod bridge address", range.bridge(), "in " + range.podCidr()));
        var registers = host.nodeMissing(view)
                        && !host.renamed()
                        && "10-flannel.conflist".equals(host.facts().cluster().networkFile())
                ? Stream.of(Difference.because("the node is registered again and may get a different pod range"))
                : Stream.<Difference>empty();
        var alone = alone(view, host);
        var routes = NETWORK.of(host).missingRoutes().stream()
                .filter(network -> host.member() && !alone)
                .map(network -> Difference.because(network + " has lost its routes to pods on other nodes"));
        var plugin = NETWORK.of(host).missingPlugin().stream()
                .filter(program -> host.member() && program.ofFlannel())
                .map(program -> Difference.because(program.path() + " is missing, so pods get no network"));
        var services = SERVICES.of(host).rulesMissing().stream()
                .filter(service -> host.ready())
                .map(service -> Difference.because(
                        "kube-proxy rules are missing and " + service.url() + " is unreachable: " + service.reason()));
        return Stream.of(plugin, found, routes, registers, services)
                .flatMap(each -> each)
                .findFirst()
                .flatMap(why -> planned(view, host, why, alone));
    }

    /** flannel creates routes only to nodes on which it has started, so their absence can be the fault of those nodes. */
    private static boolean alone(ClusterView view, HostView host) {
        var nodes = view.facts().api().nodes();
        var announced = nodes.stream()
                .filter(node -> node.annotations().containsKey("flannel.alpha.coreos.com/public-ip"))
                .map(NodeFacts::name)
                .toList();
        return nodes.size() < 2 || announced.equals(List.of(host.nodeName()));
    }

    public Optional<PlannedStep> planned(ClusterView view, HostView host, Difference why, boolean alone) {
        return Need.of(this, host, why)
                .inputs(new Inputs(
                        host.nodeName(), alone, view.manifest().clusterNetwork().serviceSubnet()))
                .timeoutSeconds(300)
                .skippable()
                .mayInterrupt()
                .planned();
    }

    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return false;
    }
}
