package dev.kubeone.steps.sequence;

import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.balancer.ConfigureBalancer;
import dev.kubeone.steps.endpoint.CheckEndpoint;
import dev.kubeone.steps.endpoint.EndpointChanges;
import dev.kubeone.steps.endpoint.MoveKubeconfigs;
import dev.kubeone.steps.endpoint.PreviousEndpoints;
import dev.kubeone.steps.endpoint.PublishEndpoint;
import dev.kubeone.steps.endpoint.RecordEndpoint;
import dev.kubeone.steps.endpoint.SameEndpoint;
import dev.kubeone.steps.machines.ReplaceMachines;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.SequenceSteps;
import dev.kubeone.steps.os.PrepareOs;
import dev.kubeone.steps.pki.RenewCertificates;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Step;
import java.util.List;
import java.util.stream.Stream;

/**
 * Moves a running cluster to the API endpoint of its manifest. No node is moved until all of them reach the new one, and
 * certificates stay valid for the old one.
 */
public final class EndpointChange {
    private final SequenceSteps own = new SequenceSteps();
    private final RenewCertificates certificates = own.add(new RenewCertificates());
    private final PrepareOs os = own.add(new PrepareOs());
    private final ConfigureBalancer balancer = own.add(new ConfigureBalancer());
    private final CheckEndpoint check = own.add(new CheckEndpoint());
    private final MoveKubeconfigs move = own.add(new MoveKubeconfigs());
    private final PublishEndpoint publish = own.add(new PublishEndpoint());
    private final ReplaceMachines machines = own.add(new ReplaceMachines());
    private final RecordEndpoint record = own.add(new RecordEndpoint());

    public Stream<Step<?>> steps() {
        return own.stream();
    }

    /** Whether the endpoint differs and can be changed. If it cannot, {@link SameEndpoint} blocks the run. */
    public static boolean due(ClusterView view) {
        return !PreviousEndpoints.of(view).isEmpty()
                && view.facts().api().reachable()
                && view.firstControlPlane().isPresent()
                && view.hosts().stream().allMatch(HostView::observed)
                && !Ownership.isForeign(view);
    }

    /** Returns the guards of a run that changes the endpoint if that is due. */
    public static List<Guard> guards(ClusterView view, List<Guard> others) {
        var due = due(view);
        return Stream.concat(
                        others.stream().filter(guard -> !(due && guard instanceof SameEndpoint)),
                        Stream.of(new EndpointChanges(due)))
                .toList();
    }

    public void outline(ClusterView view, OutlineBuilder outline) {
        if (!due(view)) {
            return;
        }
        var previous = PreviousEndpoints.of(view);
        var nodes = view.hosts().stream().filter(HostView::member).toList();
        var first = view.firstControlPlane().orElseThrow();

        var names =
                outline.stage("Add the new API endpoint to the certificates").lane("control planes, one by one");
        var kept = previous.stream().map(PreviousEndpoints::host).toList();
        nodes.forEach(host -> names.planned(certificates.needed(view, host, kept)));
        names.end().end();

        // The firewall rules and the proxy exceptions depend on the endpoint.
        var start = outline.stage("Prepare the new API endpoint");
        nodes.forEach(host -> start.lane(host.name())
                .planned(os.needed(view, host))
                .planned(balancer.needed(view, host).filter(any -> balancer.wanted(view, host)))
                .end());
        start.end();

        var checks = outline.stage("Check the new API endpoint");
        nodes.forEach(host ->
                checks.lane(host.name()).planned(check.planned(view, host)).end());
        checks.end();

        var lane = outline.stage("Move to the new API endpoint").lane("one by one");
        nodes.forEach(host -> lane.planned(move.planned(view, host, previous)));
        lane.planned(publish.planned(view, first));
        machines.planned(view, "machines receive the endpoint when they join").forEach(lane::planned);
        lane.planned(record.planned(view, first, previous)).end().end();
    }
}
