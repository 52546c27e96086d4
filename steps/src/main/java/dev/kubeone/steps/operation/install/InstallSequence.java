package dev.kubeone.steps.operation.install;

import dev.kubeone.model.messages.RunScope;
import dev.kubeone.steps.cloud.CheckCloudNodes;
import dev.kubeone.steps.controlplane.CheckComponents;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.feature.Phase;
import dev.kubeone.steps.index.Features;
import dev.kubeone.steps.network.CheckPodNetwork;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.operation.SequenceSteps;
import dev.kubeone.steps.packages.PullImages;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.sequence.ClusterFindings;
import dev.kubeone.steps.sequence.ComponentChecks;
import dev.kubeone.steps.sequence.Drift;
import dev.kubeone.steps.sequence.MachineStages;
import dev.kubeone.steps.step.Step;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates a cluster or completes its installation. The features define the steps, and this class defines their order.
 */
public final class InstallSequence implements Sequence {
    private final SequenceSteps own = new SequenceSteps();
    private final JoiningHosts joining = new JoiningHosts(own);
    private final CheckControlPlane gate = own.add(new CheckControlPlane());
    private final CheckCloudNodes cloudNodes = own.add(new CheckCloudNodes());
    private final CheckComponents components = own.add(new CheckComponents());
    private final CheckPodNetwork podNetwork = own.add(new CheckPodNetwork());
    private final ComponentChecks checks = new ComponentChecks(own);

    @Override
    public Stream<Step<?>> steps() {
        return Stream.concat(Features.steps(), own.stream());
    }

    @Override
    public Outline outline(ClusterView view) {
        var outline = new OutlineBuilder(view);
        if (preparesOnly(view)) {
            // Images are pulled until a host has joined, so that step would never be up to date.
            var steps = Features.onHosts(Phase.PREPARE).stream()
                    .filter(step -> !(step instanceof PullImages))
                    .toList();
            return outline.stage("Prepare hosts")
                    .eachHost(waiting(view), steps)
                    .end()
                    .outline();
        }
        complete(view.fixingAll(), outline, false, List.of());
        // Check the whole cluster after any change. Skip the checks if nothing changes.
        if (!outline.nothingYet() || !view.hosts().stream().allMatch(InstallSequence::ready)) {
            outline.stage("Check the cluster")
                    .lane("cluster")
                    .clusterSteps(List.of(cloudNodes))
                    .planned(checks.all(view))
                    .clusterSteps(List.of(components))
                    .end()
                    .eachHost(view.hosts(), List.of(podNetwork))
                    .end();
            checks.policies(outline, view.hosts());
        }
        // Planned steps may resolve findings. Without steps, the cluster may still have problems to report.
        if (outline.nothingYet()) {
            ClusterFindings.of(view).forEach(outline::found);
        }
        return outline.outline();
    }

    /**
     * Configures the existing nodes, then joins the other hosts, which inherit the cluster's configuration.
     *
     * @param moved whether an earlier part of the plan upgraded the control plane nodes and planned a gate after each
     * @param later control planes that are prepared, but left to {@link #joinPrepared}
     */
    public void complete(ClusterView view, OutlineBuilder outline, boolean moved, List<HostView> later) {
        var waiting = waiting(view);
        var nodes = view.only(
                view.hosts().stream().filter(host -> !waiting.contains(host)).toList());
        var drift = new Drift(gate, nodes, outline, moved);
        drift.hosts();
        var stage = outline.stage("Prepare hosts, join them, deploy addons");
        joining.lanes(view, stage, waiting, later);
        if (view.toInitialise().isPresent()) {
            joining.afterInit(view, stage.lane("addons"))
                    .clusterSteps(Features.onCluster())
                    .end();
            stage.end();
        } else {
            stage.end();
            new Drift(gate, view.without(later), outline, moved).afterJoins();
            drift.cluster();
        }
        if (view.toInitialise().isPresent() || view.facts().api().reachable()) {
            new MachineStages(view, outline).outline();
        }
    }

    /**
     * Joins a control plane and checks it.
     *
     * @param view without the control planes that join after it
     * @param members the number of etcd members afterwards
     */
    public OutlineBuilder.LaneBuilder joinPrepared(
            OutlineBuilder.LaneBuilder lane, ClusterView view, HostView host, int members) {
        return joining.join(lane, host)
                .planned(gate.planned(view, host, members, "join"))
                .planned(cloudNodes
                        .needed(view.only(List.of(host)))
                        .map(step -> step.toBuilder()
                                .id(step.id() + "/" + host.name())
                                .build()))
                .hostSteps(List.of(podNetwork), host);
    }

    /** Whether the run stops after it has prepared the hosts that are not nodes yet. */
    public static boolean preparesOnly(ClusterView view) {
        return view.options(RunScope.class).prepareOnly() && !waiting(view).isEmpty();
    }

    public static List<HostView> waiting(ClusterView view) {
        return view.hosts().stream()
                .filter(host -> host.facts().reachable() && !host.member())
                .toList();
    }

    /** Adds the gates that check newly joined hosts. */
    public void checkJoined(OutlineBuilder outline, List<HostView> hosts) {
        outline.stage("Check the joined hosts")
                .lane("cluster")
                .clusterSteps(hosts.isEmpty() ? List.of() : List.of(cloudNodes))
                .end()
                .eachHost(hosts, List.of(podNetwork))
                .end();
    }

    public void checkPolicies(OutlineBuilder outline, HostView joined) {
        checks.policies(outline, List.of(joined));
    }

    /** @see ComponentChecks#deployed */
    public void checkDeployed(ClusterView view, OutlineBuilder outline, List<HostView> joined) {
        checks.deployed(view, outline, joined);
    }

    private static boolean ready(HostView host) {
        return host.node() != null && host.node().ready();
    }
}
