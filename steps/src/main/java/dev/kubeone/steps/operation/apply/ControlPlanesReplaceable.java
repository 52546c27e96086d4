package dev.kubeone.steps.operation.apply;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.endpoint.PreviousEndpoints;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.sequence.LeavingHosts;
import java.util.List;
import java.util.Optional;

/** Checks what must stay the same while all control planes are replaced, because no host that stays could change it. */
final class ControlPlanesReplaceable implements Guard {

    private static final String FIRST = "keep the previous hosts in the manifest, and ";

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var standIns = view.standIns();
        if (standIns.isEmpty()) {
            return List.of();
        }
        return endpoint(view)
                .or(() -> version(view))
                .or(() -> standIns.stream()
                        .flatMap(host -> kept(view, host).stream())
                        .findFirst())
                .map(problem -> blocker("", problem))
                .stream()
                .toList();
    }

    private static Optional<Problem> endpoint(ClusterView view) {
        return PreviousEndpoints.of(view).stream()
                .findFirst()
                .map(
                        endpoint -> new Problem(
                                "the cluster's API endpoint is " + endpoint + ", but the manifest specifies "
                                        + view.manifest().controlPlaneEndpoint(),
                                FIRST
                                        + "move the endpoint to a virtual IP or a load balancer with kubeone-client apply; then replace the hosts"));
    }

    private static Optional<Problem> version(ClusterView view) {
        return Needs.of(view).upgrades()
                ? Problem.of(
                        "not all nodes run Kubernetes " + view.version()
                                + ", and one run cannot both upgrade and replace all control planes",
                        "set versions.kubernetes to " + view.facts().api().version()
                                + " and upgrade after the replacement, or " + FIRST + "upgrade first")
                : Optional.empty();
    }

    private static Optional<Problem> kept(ClusterView view, HostView host) {
        return new LeavingHosts(view)
                .whyStays(host)
                .map(stays -> new Problem(
                        "node " + host.nodeName() + " matches no host in the manifest" + stays.why(), stays.next()));
    }
}
