package dev.kubeone.steps.endpoint;

import static dev.kubeone.steps.endpoint.EndpointCheck.ENDPOINT;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.stream.Stream;

/**
 * Hosts that are to join reach the API endpoint, and it passes TLS through. That no host reaches it before there is a cluster is
 * only told: a balancer may wait for a backend, and an address that control planes share comes with them.
 */
public final class EndpointReached implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var endpoint = view.manifest().controlPlaneEndpoint();
        var other = bare(view)
                .flatMap(host -> ENDPOINT.of(host).otherServer().stream())
                .limit(1)
                .map(
                        found -> blocker(
                                "",
                                "what answers at the endpoint " + endpoint + " " + found.detail()
                                        + ", and kubelets must show their certificates to the API servers",
                                "have the load balancer pass TCP through to port 6443 of the control planes (mode tcp), or correct apiEndpoint"));
        var cutOff = answers(view)
                ? bare(view)
                        .flatMap(
                                host -> ENDPOINT.of(host).refused().stream()
                                        .map(
                                                found -> blocker(
                                                        host.name(),
                                                        "the host cannot connect to the API endpoint " + endpoint + ": "
                                                                + found.detail(),
                                                        "open the way there: firewalls, routes, and whom the load balancer lets in, its own backends included (hairpin)")))
                : Stream.<Blocker>of();
        return Stream.concat(other, cutOff).toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        var manifest = view.manifest();
        return answers(view) || isAnApiServer(view)
                ? List.of()
                : bare(view)
                        .flatMap(host -> ENDPOINT.of(host).refused().stream())
                        .limit(1)
                        .map(
                                found -> "nothing answers at the endpoint " + manifest.controlPlaneEndpoint()
                                        + " yet: it must lead to port 6443 of "
                                        + manifest.leader().displayName()
                                        + " before other hosts can join; see that apiEndpoint.host and apiEndpoint.port are right")
                        .toList();
    }

    /** Whether it should, or does for another host. */
    private static boolean answers(ClusterView view) {
        return view.facts().api().reachable()
                || (!isAnApiServer(view)
                        && bare(view)
                                .anyMatch(host -> ENDPOINT.of(host).refused().isEmpty()));
    }

    /** The way to such an endpoint is tried with the other ports of its host. */
    private static boolean isAnApiServer(ClusterView view) {
        var endpoint = view.manifest().apiEndpoint();
        var leader = view.manifest().leader();
        return endpoint.port() == 6443
                && List.of(leader.publicAddress(), leader.privateAddress()).contains(endpoint.host());
    }

    private static Stream<HostView> bare(ClusterView view) {
        return view.hosts().stream()
                .filter(host -> host.observed() && !host.facts().cluster().kubeletConf());
    }
}
