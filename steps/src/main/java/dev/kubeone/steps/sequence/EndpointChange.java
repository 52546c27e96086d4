package dev.kubeone.steps.sequence;

import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.balancer.ConfigureBalancer;
import dev.kubeone.steps.endpoint.CheckEndpoint;
import dev.kubeone.steps.endpoint.EndpointGuards;
import dev.kubeone.steps.endpoint.MoveKubeconfigs;
import dev.kubeone.steps.endpoint.PreviousEndpoints;
import dev.kubeone.steps.endpoint.PublishEndpoint;
import dev.kubeone.steps.endpoint.RecordEndpoint;
import dev.kubeone.steps.machines.ReplaceMachines;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.os.PrepareOs;
import dev.kubeone.steps.pki.RenewCertificates;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.stream.Stream;

/**
 * Moves a running cluster to the API endpoint of its manifest. No node is moved until all of them reach the new one, and
 * certificates stay valid for the old one.
 */
public final class EndpointChange {
    private EndpointChange() {}

    /** Whether the endpoint differs and can be changed. If it cannot, {@link EndpointGuards.SameEndpoint} blocks the run. */
    public static boolean due(ClusterView view) {
        return !PreviousEndpoints.of(view).isEmpty()
                && view.facts().api().reachable()
                && view.firstControlPlane().isPresent()
                && view.servingHosts().stream().allMatch(HostView::observed)
                && !Ownership.isForeign(view);
    }

    /** Returns the guards of a run that changes the endpoint if that is due. */
    public static List<Guard> guards(ClusterView view, List<Guard> others) {
        var due = due(view);
        return Stream.concat(
                        others.stream().filter(guard -> !(due && guard instanceof EndpointGuards.SameEndpoint)),
                        Stream.of(new EndpointGuards.EndpointChanges(due)))
                .toList();
    }

    public static Phase changeEndpoint() {
        return Phase.group(extendCertificates(), prepareEndpoint(), moveNodes()).when(EndpointChange::due);
    }

    private static Phase extendCertificates() {
        var renew = new RenewCertificates();
        return Phase.of((view, outline) -> {
            var lane = outline.stage("Add the new API endpoint to the certificates")
                    .lane("control planes, one by one");
            var kept = PreviousEndpoints.of(view).stream()
                    .map(PreviousEndpoints::host)
                    .toList();
            nodes(view).forEach(host -> lane.add(renew.needed(view, host, kept)));
        });
    }

    /** The firewall rules and the proxy exceptions depend on the endpoint. */
    private static Phase prepareEndpoint() {
        var os = new PrepareOs();
        var balancer = new ConfigureBalancer();
        var check = new CheckEndpoint();
        return Phase.of((view, outline) -> {
            var stage = outline.stage("Prepare the new API endpoint");
            for (var host : nodes(view)) {
                stage.lane(host.name())
                        .add(os.needed(view, host))
                        .add(balancer.needed(view, host).filter(any -> balancer.wanted(view, host)));
            }
            outline.stage("Check the new API endpoint").eachHost(nodes(view), host -> check.planned(view, host));
        });
    }

    private static Phase moveNodes() {
        var move = new MoveKubeconfigs();
        var publish = new PublishEndpoint();
        var machines = new ReplaceMachines();
        var record = new RecordEndpoint();
        return Phase.of((view, outline) -> {
            var previous = PreviousEndpoints.of(view);
            var first = view.firstControlPlane().orElseThrow();
            var lane = outline.stage("Move to the new API endpoint").lane("one by one");
            nodes(view).forEach(host -> lane.add(move.planned(view, host, previous)));
            lane.add(publish.planned(view, first));
            machines.planned(view, "machines receive the endpoint when they join")
                    .forEach(lane::add);
            lane.add(record.planned(view, first, previous));
        });
    }

    private static List<HostView> nodes(ClusterView view) {
        return view.servingHosts().stream().filter(HostView::member).toList();
    }
}
