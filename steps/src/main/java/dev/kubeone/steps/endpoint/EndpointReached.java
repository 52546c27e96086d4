package dev.kubeone.steps.endpoint;

import static dev.kubeone.steps.endpoint.EndpointCheck.ENDPOINT;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that joining hosts can reach the API endpoint and that it passes TLS through. Before the cluster exists, an
 * endpoint that no host can reach is only a warning: a load balancer may be waiting for a backend, and a virtual IP
 * comes up with the control planes.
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
                                "the server at the endpoint " + endpoint + " " + found.detail()
                                        + ", but kubelets must present their client certificates to the API servers",
                                "configure the load balancer for TCP passthrough (mode tcp) to port 6443 of the control planes, or fix apiEndpoint"));
        // A change of the endpoint has a gate of its own, after the step that starts a built-in endpoint.
        var cutOff = answers(view) && PreviousEndpoints.of(view).isEmpty()
                ? bare(view)
                        .flatMap(
                                host -> ENDPOINT.of(host).refused().stream()
                                        .map(
                                                found -> blocker(
                                                        host.name(),
                                                        "the host cannot connect to the API endpoint " + endpoint + ": "
                                                                + found.detail(),
                                                        "check firewalls, routes, and the clients that the load balancer allows, which must include its own backends (hairpinning)")))
                : Stream.<Blocker>of();
        return Stream.concat(other, cutOff).toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        var manifest = view.manifest();
        return answers(view) || isAnApiServer(view) || manifest.apiEndpoint().builtIn()
                ? List.of()
                : bare(view)
                        .flatMap(host -> ENDPOINT.of(host).refused().stream())
                        .limit(1)
                        .map(found -> "the endpoint " + manifest.controlPlaneEndpoint()
                                + " does not respond yet; it must forward to port 6443 of "
                                + manifest.leader().displayName()
                                + " before other hosts can join; check apiEndpoint.host and apiEndpoint.port")
                        .toList();
    }

    /** Whether the endpoint is expected to respond, or responds to another host. */
    private static boolean answers(ClusterView view) {
        return view.facts().api().reachable()
                || (!isAnApiServer(view)
                        && bare(view)
                                .anyMatch(host -> ENDPOINT.of(host).refused().isEmpty()));
    }

    /** Connectivity to such an endpoint is tested together with the other ports of its host. */
    private static boolean isAnApiServer(ClusterView view) {
        var endpoint = view.manifest().apiEndpoint();
        var leader = view.manifest().leader();
        return endpoint.port() == 6443
                && List.of(leader.publicAddress(), leader.privateAddress()).contains(endpoint.host());
    }

    private static Stream<HostView> bare(ClusterView view) {
        return view.servingHosts().stream()
                .filter(host -> host.observed() && !host.facts().cluster().kubeletConf());
    }
}
