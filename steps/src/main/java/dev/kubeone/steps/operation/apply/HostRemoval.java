package dev.kubeone.steps.operation.apply;

import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Part;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.balancer.BalancerCheck;
import dev.kubeone.steps.balancer.BalancerFiles;
import dev.kubeone.steps.balancer.ConfigureBalancer;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.drain.CordonNode;
import dev.kubeone.steps.drain.DrainNode;
import dev.kubeone.steps.firewall.ConfigureFirewall;
import dev.kubeone.steps.nodes.RemoveNode;
import dev.kubeone.steps.nodes.WorkerGroups;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.operation.install.JoiningHosts;
import dev.kubeone.steps.operation.reset.ResetHost;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.sequence.ComponentChecks;
import dev.kubeone.steps.sequence.LeavingHosts;
import dev.kubeone.steps.workloads.BatchGates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Removes the hosts that are no longer in the manifest, after their replacements have joined. Each host is drained and reset. Its
 * Node is deleted last, so that an interrupted run can find the host again.
 */
final class HostRemoval {

    private static final String CORDON_STAGE = "Cordon the nodes that leave";
    private static final TakeBackup BACKUP = new TakeBackup();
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
    private final List<HostView> removed;

    private HostRemoval(ClusterView view, OutlineBuilder outline) {
        this.view = view;
        this.outline = outline;
        this.removed = new LeavingHosts(view).removed();
    }

    /**
     * Precedes the drains of an upgrade or a rollout. If worker nodes join later, or only one stays, the evicted pods need the
     * room on the nodes that leave.
     */
    static Phase cordonFirst() {
        return phase(removal -> removal.outline
                        .stage(CORDON_STAGE)
                        .eachHost(
                                removal.removed.stream()
                                        .filter(HostView::member)
                                        .toList(),
                                host -> CORDON.needed(removal.view, host)))
                .when(view -> view.joining().isEmpty()
                        && view.workers().size() > 1
                        && (Needs.of(view).upgrades()
                                || !view.manifest().dynamicWorkers().isEmpty()));
    }

    /** Precedes the joins. The leaving hosts work with the new ones until they are gone. */
    static Phase prepareRemovals() {
        return phase(HostRemoval::prepare).sharingSteps();
    }

    /** Follows the joins of the worker nodes. */
    static Phase removeHosts() {
        return Phase.group(
                phase(HostRemoval::exchangeControlPlanes).sharingSteps(),
                phase(HostRemoval::removeWorkers),
                phase(HostRemoval::updateOthers));
    }

    private static Phase phase(Consumer<HostRemoval> stages) {
        return Phase.of((view, outline) -> stages.accept(new HostRemoval(view, outline)))
                .when(view -> !new LeavingHosts(view).removed().isEmpty());
    }

    private void prepare() {
        var stage = outline.stage("Back up the cluster, and prepare the hosts that leave");
        stage.lane("etcd").add(BACKUP.beforeChange(view, "hosts are about to be removed"));
        if (!view.joining().isEmpty()) {
            removed.stream()
                    .filter(HostView::member)
                    .forEach(host -> stage.lane(host.name())
                            .add(FIREWALL.needed(view, host))
                            .add(BALANCER.needed(view, host)
                                    .filter(any -> host.facts().files().containsKey(BalancerFiles.HAPROXY))));
        }
        var gates = WORKLOADS.before(view).stream().filter(gate -> !outline.contains(gate));
        outline.stage("Check the manifest's gates before removing hosts")
                .lane("gates")
                .add(gates.toList());
    }

    private void exchangeControlPlanes() {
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
    }

    /** A worker node that an earlier run has reset has no pods to move, and other drains would wait for its kubelet. */
    private void cordon() {
        var stage = outline.stage(CORDON_STAGE);
        for (var host : removed) {
            var lane = stage.lane(host.name());
            if (!host.controlPlane() && !host.member()) {
                reset(lane, host);
            } else if (removed.size() > 1) {
                lane.add(CORDON.needed(view, host).filter(step -> !outline.contains(step)));
            }
        }
    }

    private void removeWorkers() {
        var workers = removed.stream()
                .filter(host -> !host.controlPlane() && host.member())
                .toList();
        var joining = view.joining().stream().map(HostView::name).toList();
        var policy = outline.batchPolicy().withLeaving(WorkerGroups.ofLeaving(view.manifest(), workers), joining);
        var stage = outline.stage("Remove workers").inBatches(policy, WORKLOADS.after(view, "removal"));
        workers.forEach(host -> leave(stage.lane(host.name()), host));
    }

    /** Takes the removed hosts out of the files that list all hosts. */
    private void updateOthers() {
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
                        .add(FIREWALL.planned(after, host, why, removed))
                        .add(BALANCER.planned(after, host, why)
                                .filter(any -> removed.stream().anyMatch(HostView::controlPlane))));
    }

    private OutlineBuilder.LaneBuilder leave(OutlineBuilder.LaneBuilder lane, HostView host) {
        return reset(lane.add(DRAIN.planned(view, host, "the host is no longer in the manifest")), host);
    }

    private OutlineBuilder.LaneBuilder reset(OutlineBuilder.LaneBuilder lane, HostView host) {
        return lane.add(RESET.leaving(view, host, isEtcdMember(host))).add(REMOVE_NODE.needed(view, host));
    }

    private boolean isEtcdMember(HostView host) {
        return host.controlPlane() && !LeavingHosts.hasLeftEtcd(view, host);
    }

    /** Changes etcd's members one at a time, with a gate after each change. */
    private final class Exchange {

        private final List<HostView> waiting = new ArrayList<>(new LeavingHosts(view).successors());
        private final int wanted = view.manifest().controlPlane().hosts().size();
        private int members = LeavingHosts.members(view) - waiting.size();
        private long toRemove =
                removed.stream().filter(HostRemoval.this::isEtcdMember).count();

        /** A removal needs a control plane that stays, and must not leave fewer members than the manifest has. */
        void addWhileNeeded() {
            while (!waiting.isEmpty() && (members <= wanted || waiting.size() == wanted || toRemove == 0)) {
                var host = waiting.remove(0);
                members++;
                JoiningHosts.joinPrepared(view, lane("Add", host), host, waiting, members);
                ComponentChecks.checkPolicies(view, List.of(host), outline);
            }
        }

        void remove(HostView host) {
            if (isEtcdMember(host)) {
                members--;
                toRemove--;
            }
            var joined = view.without(waiting);
            leave(lane("Remove", host), host)
                    .add(GATE.planned(joined, joined.controlPlanesLeaderFirst().get(0), members, host))
                    .add(WORKLOADS.after(view, host.name()));
        }

        private OutlineBuilder.LaneBuilder lane(String verb, HostView host) {
            return outline.stage(
                            verb + " control plane " + host.name() + " (then " + Count.of(members, "etcd member") + ")")
                    .as(Part.ETCD_MEMBERS)
                    .lane(host.name());
        }
    }
}
