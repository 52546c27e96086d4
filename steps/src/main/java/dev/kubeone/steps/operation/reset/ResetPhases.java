package dev.kubeone.steps.operation.reset;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.machines.RemoveMachines;
import dev.kubeone.steps.nodes.RemoveNode;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Removes a cluster. */
final class ResetPhases {
    private static final ResetHost RESET = new ResetHost();

    private ResetPhases() {}

    static Phase all() {
        return Phase.group(
                ResetGuards.LastBackup.backUp(),
                removeProviderResources(),
                removeMachines(),
                removeWorkers(),
                removeControlPlanes(),
                retryUnreachableHosts());
    }

    /** Runs while the storage drivers and the cloud controller are still running. */
    private static Phase removeProviderResources() {
        var remove = new RemoveProviderResources();
        return Phase.of((view, outline) -> outline.stage("Remove volumes and load balancers")
                .lane(PlannedStep.CLUSTER)
                .needed(view, List.of(remove)));
    }

    /** Runs while the machine controller still has nodes to run on. */
    private static Phase removeMachines() {
        var remove = new RemoveMachines();
        return Phase.of((view, outline) -> {
                    var stage = outline.stage("Remove machines");
                    remove.forReset(view)
                            .forEach(step -> stage.lane(step.subject().name()).add(step));
                })
                .when(view -> !view.options(RunKind.ResetOptions.class).keepMachines());
    }

    private static Phase removeWorkers() {
        var removeNode = new RemoveNode();
        return Phase.of((view, outline) -> {
            var stage = outline.stage("Remove workers");
            for (var host : reachable(view.workers())) {
                stage.lane(host.name())
                        .add(DrainForReset.needed(view, host))
                        .needed(view, host, List.of(removeNode, RESET));
            }
        });
    }

    private static Phase removeControlPlanes() {
        return Phase.of((view, outline) -> {
            var lane = outline.stage("Remove control planes").lane("control planes, one by one");
            var order = leaderLast(view);
            var etcd = new EtcdShrinking(view, order);
            order.forEach(host -> lane.add(RESET.needed(view, host, etcd.leaves(host))));
        });
    }

    /** They are skipped if they still do not respond. */
    private static Phase retryUnreachableHosts() {
        return Phase.of((view, outline) -> {
            var hosts = view.hosts().stream()
                    .filter(host -> !host.facts().reachable())
                    .toList();
            outline.stage("Retry unreachable hosts").eachHost(view, hosts, List.of(RESET));
        });
    }

    private static List<HostView> reachable(List<HostView> hosts) {
        return hosts.stream().filter(host -> host.facts().reachable()).toList();
    }

    /** The leader keeps the leases and API credentials until the end. */
    private static List<HostView> leaderLast(ClusterView view) {
        var order = new ArrayList<>(reachable(view.controlPlanesLeaderFirst()));
        Collections.reverse(order);
        return order;
    }
}
