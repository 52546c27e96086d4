package dev.kubeone.steps.operation.reset;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.machines.RemoveMachines;
import dev.kubeone.steps.nodes.RemoveNode;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Removes a cluster: first volumes, load balancers and provisioned machines, then workers in parallel, then control plane nodes one at a time with
 * the leader last. Unreachable hosts are retried at the end and skipped if they still do not respond.
 */
public final class ResetSequence implements Sequence {
    private static final RemoveNode REMOVE_NODE = new RemoveNode();
    private static final ResetHost RESET = new ResetHost();
    private static final RemoveMachines REMOVE_MACHINES = new RemoveMachines();
    private static final RemoveProviderResources REMOVE_RESOURCES = new RemoveProviderResources();

    @Override
    public Stream<Step<?>> steps() {
        return Stream.of(
                DrainForReset.step(),
                REMOVE_NODE,
                RESET,
                REMOVE_MACHINES,
                REMOVE_RESOURCES,
                new AllowProviderResources());
    }

    @Override
    public Outline outline(ClusterView view) {
        var outline = new OutlineBuilder(view);
        providerResources(outline);
        if (!view.options(RunKind.ResetOptions.class).keepMachines()) {
            machines(view, outline);
        }
        workers(view, outline);
        controlPlanes(view, outline);
        silent(view, outline);
        return outline.outline();
    }

    /** Runs first, while the storage drivers and the cloud controller are still running. */
    private static void providerResources(OutlineBuilder outline) {
        outline.stage("Remove volumes and load balancers")
                .lane(PlannedStep.CLUSTER)
                .clusterSteps(List.of(REMOVE_RESOURCES))
                .end()
                .end();
    }

    /** Runs while the machine controller still has nodes to run on. */
    private static void machines(ClusterView view, OutlineBuilder outline) {
        var stage = outline.stage("Remove machines");
        for (var step : REMOVE_MACHINES.forReset(view)) {
            stage.lane(step.subject().name()).planned(step).end();
        }
        stage.end();
    }

    private static void workers(ClusterView view, OutlineBuilder outline) {
        var stage = outline.stage("Remove workers");
        for (var host : answering(view.workers())) {
            stage.lane(host.name())
                    .planned(DrainForReset.needed(view, host))
                    .hostSteps(List.of(REMOVE_NODE, RESET), host)
                    .end();
        }
        stage.end();
    }

    private static void controlPlanes(ClusterView view, OutlineBuilder outline) {
        var stage = outline.stage("Remove control planes");
        var oneByOne = stage.lane("control planes, one by one");
        var order = leaderLast(view);
        var etcd = new EtcdShrinking(view, order);
        for (var host : order) {
            oneByOne.planned(RESET.needed(view, host, etcd.leaves(host)));
        }
        oneByOne.end().end();
    }

    private static void silent(ClusterView view, OutlineBuilder outline) {
        List<HostStep<?>> steps = List.of(RESET);
        var hosts =
                view.hosts().stream().filter(host -> !host.facts().reachable()).toList();
        outline.stage("Retry unreachable hosts").eachHost(hosts, steps).end();
    }

    private static List<HostView> answering(List<HostView> hosts) {
        return hosts.stream().filter(host -> host.facts().reachable()).toList();
    }

    /** The leader keeps the leases and API credentials until the end. */
    private static List<HostView> leaderLast(ClusterView view) {
        var order = new ArrayList<>(answering(view.controlPlanesLeaderFirst()));
        Collections.reverse(order);
        return order;
    }
}
