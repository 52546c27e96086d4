package dev.kubeone.steps.operation.apply;

import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Part;
import dev.kubeone.steps.balancer.BalancerCheck;
import dev.kubeone.steps.balancer.BalancerFiles;
import dev.kubeone.steps.balancer.ConfigureBalancer;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.drain.CordonNode;
import dev.kubeone.steps.drain.DrainNode;
import dev.kubeone.steps.etcd.SnapshotEtcd;
import dev.kubeone.steps.firewall.ConfigureFirewall;
import dev.kubeone.steps.nodes.RemoveNode;
import dev.kubeone.steps.nodes.WorkerGroups;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.install.InstallSequence;
import dev.kubeone.steps.operation.reset.ResetHost;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.sequence.LeavingHosts;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.workloads.BatchGates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes the hosts that are no longer in the manifest, after their replacements have joined. Each host is drained and reset. Its
 * Node is deleted last, so that an interrupted run can find the host again.
 */
final class HostRemoval {

    private static final SnapshotEtcd SNAPSHOT = new SnapshotEtcd();
    private static final ConfigureFirewall FIREWALL = new ConfigureFirewall();
    private static final ConfigureBalancer BALANCER = new ConfigureBalancer();
    private static final CordonNode CORDON = new CordonNode();
    private static final DrainNode DRAIN = new DrainNode();
    private static final ResetHost RESET = new ResetHost();
    private static final RemoveNode REMOVE_NODE = new RemoveNode();
    private static final CheckControlPlane GATE = new CheckControlPlane();
    private static final BatchGates WORKLOADS = new BatchGates();

    private final ClusterView view;
    private final OutlineBuilder outline;
    private final InstallSequence install;
    private final List<HostView> removed;

    HostRemoval(ClusterView view, OutlineBuilder outline, InstallSequence install) {
        this.view = view;
        this.outline = outline;
        this.install = install;
        this.removed = new LeavingHosts(view).removed();
    }

    static Stream<Step<?>> steps() {
        return Stream.of(FIREWALL, CORDON, DRAIN, RESET, REMOVE_NODE);
    }

    /** Returns the new control planes that join in turn with the removal of the old ones. */
    List<HostView> successors() {
        return removed.stream().anyMatch(this::isEtcdMember)
                ? InstallSequence.waiting(view).stream()
                        .filter(HostView::controlPlane)
                        .toList()
                : List.of();
    }

    /** Returns the new hosts that a canceled run has joined. They may not have passed their checks. */
    List<HostView> joinedEarlier() {
        var added = Set.copyOf(view.facts().former().added());
        return view.hosts().stream()
                .filter(host -> !removed.isEmpty() && host.member() && added.contains(host.name()))
                .toList();
    }

    /** Plans what precedes the joins. The leaving hosts work with the new ones until they are gone. */
    void begin() {
        if (removed.isEmpty()) {
            return;
        }
        var stage = outline.stage("Take an etcd snapshot, and prepare the hosts that leave");
        stage.lane("etcd")
                .planned(SNAPSHOT.planned(view, "hosts are about to be removed"))
                .end();
        if (!InstallSequence.waiting(view).isEmpty()) {
            removed.stream()
                    .filter(HostView::member)
                    .forEach(host -> stage.lane(host.name())
                            .planned(FIREWALL.needed(view, host))
                            .planned(BALANCER.needed(view, host)
                                    .filter(any -> host.facts().files().containsKey(BalancerFiles.HAPROXY)))
                            .end());
        }
        stage.end();
        outline.stage("Check the manifest's gates before removing hosts")
                .lane("gates")
                .planned(WORKLOADS.before(view).stream()
                        .filter(gate -> !outline.does(gate))
                        .toList())
                .end()
                .end();
    }

    /** Plans what follows the joins of the worker nodes. */
    void finish() {
        if (removed.isEmpty()) {
            return;
        }
        var etcd = new Exchange();
        etcd.addWhileNeeded();
        cordon();
        // Every move of the virtual IP closes the connections through it. In this order, it moves once.
        removed.stream()
                .filter(HostView::controlPlane)
                .sorted(Comparator.comparing(
                        host -> BalancerCheck.BALANCER.of(host).holds()))
                .forEach(host -> {
                    etcd.remove(host);
                    etcd.addWhileNeeded();
                });
        workers();
        forget();
    }

    /** A worker node that an earlier run has reset has no pods to move, and other drains would wait for its kubelet. */
    private void cordon() {
        var stage = outline.stage("Cordon the nodes that leave");
        for (var host : removed) {
            var lane = stage.lane(host.name());
            if (!host.controlPlane() && !host.member()) {
                reset(lane, host);
            } else if (removed.size() > 1) {
                lane.planned(CORDON.needed(view, host));
            }
            lane.end();
        }
        stage.end();
    }

    private void workers() {
        var workers = removed.stream()
                .filter(host -> !host.controlPlane() && host.member())
                .toList();
        var joining = InstallSequence.waiting(view).stream().map(HostView::name).toList();
        outline.batchPolicy(
                outline.batchPolicy().withLeaving(WorkerGroups.ofLeaving(view.manifest(), workers), joining));
        var stage = outline.stage("Remove workers");
        workers.forEach(host -> leave(stage.lane(host.name()), host).end());
        stage.endInBatches(WORKLOADS.after(view, "removal"));
    }

    /** Takes the removed hosts out of the files that list all hosts. */
    private void forget() {
        var names = removed.stream().map(HostView::name).collect(Collectors.toSet());
        var facts = view.facts();
        var after = view.seeing(facts.with(
                facts.hosts().stream()
                        .filter(host -> !names.contains(host.host()))
                        .toList(),
                facts.api()));
        var why = "it lists hosts that were removed";
        var stage = outline.stage("Update the hosts that stay");
        after.hosts().stream()
                .filter(host -> host.facts().reachable())
                .forEach(host -> stage.lane(host.name())
                        .planned(FIREWALL.planned(after, host, why))
                        .planned(BALANCER.planned(after, host, why)
                                .filter(any -> removed.stream().anyMatch(HostView::controlPlane)))
                        .end());
        stage.end();
    }

    private OutlineBuilder.LaneBuilder leave(OutlineBuilder.LaneBuilder lane, HostView host) {
        return reset(lane.planned(DRAIN.planned(view, host, "the host is no longer in the manifest")), host);
    }

    private OutlineBuilder.LaneBuilder reset(OutlineBuilder.LaneBuilder lane, HostView host) {
        return lane.planned(RESET.leaving(view, host, isEtcdMember(host))).planned(REMOVE_NODE.needed(view, host));
    }

    private boolean isEtcdMember(HostView host) {
        return host.controlPlane() && !LeavingHosts.hasLeftEtcd(view, host);
    }

    /** Changes etcd's members one at a time, with a gate after each change. */
    private final class Exchange {

        private final List<HostView> waiting = new ArrayList<>(successors());
        private final int wanted = view.manifest().controlPlane().hosts().size();
        private int members = LeavingHosts.members(view) - waiting.size();
        private long toRemove =
                removed.stream().filter(HostRemoval.this::isEtcdMember).count();

        /** A removal needs a control plane that stays, and must not leave fewer members than the manifest has. */
        void addWhileNeeded() {
            while (!waiting.isEmpty() && (members <= wanted || waiting.size() == wanted || toRemove == 0)) {
                var host = waiting.remove(0);
                members++;
                install.joinPrepared(lane("Add", host), view.without(waiting), host, members)
                        .end()
                        .end(Part.ETCD_MEMBERS);
                install.checkPolicies(outline, host);
            }
        }

        void remove(HostView host) {
            if (isEtcdMember(host)) {
                members--;
                toRemove--;
            }
            var joined = view.without(waiting);
            leave(lane("Remove", host), host)
                    .planned(GATE.planned(
                            joined, joined.controlPlanesLeaderFirst().get(0), members, host))
                    .planned(WORKLOADS.after(view, host.name()))
                    .end()
                    .end(Part.ETCD_MEMBERS);
        }

        private OutlineBuilder.LaneBuilder lane(String verb, HostView host) {
            return outline.stage(
                            verb + " control plane " + host.name() + " (then " + Count.of(members, "etcd member") + ")")
                    .lane(host.name());
        }
    }
}
