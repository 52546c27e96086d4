package dev.kubeone.steps.balancer;

import static dev.kubeone.steps.balancer.BalancerCheck.BALANCER;

import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.FormerCluster;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Blocks the built-in endpoint where its address could not move between the control planes, or is in use. */
final class VirtualIpUsable implements Guard {
    /** Their networks deliver packets only to addresses that were assigned through their API. */
    private static final List<String> CLOUDS =
            List.of("aws", "azure", "digitalocean", "equinixmetal", "gce", "hetzner");

    private static final String EXTERNAL = "remove apiEndpoint.virtualIP, and set apiEndpoint.host to a load balancer";

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var endpoint = view.manifest().apiEndpoint();
        if (!endpoint.builtIn()) {
            return List.of();
        }
        var provider = view.manifest().cloudProvider().name();
        if (CLOUDS.contains(provider)) {
            return List.of(blocker("", "the network of " + provider + " does not carry a virtual IP", EXTERNAL));
        }
        var hosts = view.controlPlanes().stream()
                .filter(host -> host.facts().reachable())
                .toList();
        var ofHosts = hosts.stream()
                .flatMap(host -> problem(host, endpoint).stream().map(problem -> blocker(host.name(), problem)));
        return Stream.concat(ofHosts, inUse(view, hosts)).toList();
    }

    private static Optional<Problem> problem(HostView host, ApiEndpoint endpoint) {
        var facts = BALANCER.of(host);
        if (host.supported() && host.family().packages().isEmpty()) {
            return Problem.of(host.facts().os().name() + " has no packages for keepalived and haproxy", EXTERNAL);
        }
        if (facts.otherSubnets().isPresent()) {
            return Problem.of(
                    "the virtual IP " + endpoint.virtualIP() + " is in none of the host's subnets: "
                            + facts.otherSubnets().get(),
                    "choose an address in a subnet that all control planes share; if there is none, " + EXTERNAL);
        }
        if (facts.holds() && !facts.configured()) {
            return Problem.of(
                    "the host already has the address " + endpoint.virtualIP() + ", which kubeone did not assign",
                    "choose an unused address for apiEndpoint.virtualIP");
        }
        return facts.portInUse()
                ? Problem.of(
                        "another process is listening on port " + endpoint.port() + ", which haproxy needs",
                        "stop it, or set another apiEndpoint.port")
                : Optional.empty();
    }

    /** Once the endpoint exists, its holder may be a host that is unreachable or no longer in the manifest. */
    private Stream<Blocker> inUse(ClusterView view, List<HostView> hosts) {
        var address = view.manifest().apiEndpoint().virtualIP();
        var known = Stream.concat(hosts.stream().map(HostView::facts), view.facts().former().facts().stream());
        if (known.map(BALANCER::of).anyMatch(facts -> facts.configured() || facts.holds())) {
            return Stream.of();
        }
        return hosts.stream()
                .flatMap(host -> BALANCER.of(host).respondingMac().stream())
                .limit(1)
                .map(mac -> blocker(
                        "",
                        "the virtual IP " + address + " is in use by the machine with the MAC address " + mac,
                        "choose an unused address for apiEndpoint.virtualIP; " + FormerCluster.IF_OWN));
    }
}
