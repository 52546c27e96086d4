package dev.kubeone.steps.operation.install;

import dev.kubeone.steps.feature.Phase;
import dev.kubeone.steps.index.Features;
import dev.kubeone.steps.join.JoinControlPlane;
import dev.kubeone.steps.join.JoinWorker;
import dev.kubeone.steps.join.KubeadmInit;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.SequenceSteps;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.HostStep;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Plans one lane for each joining host, so that a slow host does not delay the others. The first control plane node
 * starts when its host is prepared, and each other host joins when both are ready.
 */
final class JoiningHosts {
    private final KubeadmInit init;
    private final JoinControlPlane joinControlPlane;
    private final JoinWorker joinWorker;

    JoiningHosts(SequenceSteps own) {
        init = own.add(new KubeadmInit());
        joinControlPlane = own.add(new JoinControlPlane());
        joinWorker = own.add(new JoinWorker());
    }

    /**
     * @param hosts the hosts to join
     * @param later control planes that are only prepared
     */
    void lanes(ClusterView view, OutlineBuilder.StageBuilder stage, Collection<HostView> hosts, List<HostView> later) {
        var first = view.toInitialise();
        first.ifPresent(host -> lane(stage, host, List.of(init)).end());
        controlPlanes(view.without(later), stage, hosts);
        later.forEach(host -> prepared(stage, host).end());
        for (var host : view.workers()) {
            if (hosts.contains(host)) {
                prepared(stage, host)
                        .after(init, first)
                        .hostSteps(List.of(joinWorker), host)
                        .hostSteps(Features.onHosts(Phase.MEMBER), host)
                        .end();
            }
        }
    }

    /** The cluster lane starts as soon as the cluster is initialized. */
    OutlineBuilder.LaneBuilder afterInit(ClusterView view, OutlineBuilder.LaneBuilder lane) {
        return lane.after(init, view.toInitialise());
    }

    /**
     * etcd accepts one new member at a time. Joining in parallel was measured to be slower: the API server of a waiting
     * node fails to start, and the kubelet then delays its restart.
     */
    private void controlPlanes(ClusterView view, OutlineBuilder.StageBuilder stage, Collection<HostView> hosts) {
        var first = view.toInitialise();
        var previous = Optional.<HostView>empty();
        for (var host : view.controlPlanes()) {
            if (first.filter(host::equals).isPresent() || !hosts.contains(host)) {
                continue;
            }
            join(prepared(stage, host).after(init, first).after(joinControlPlane, previous), host)
                    .end();
            if (!host.member()) {
                previous = Optional.of(host);
            }
        }
    }

    OutlineBuilder.LaneBuilder join(OutlineBuilder.LaneBuilder lane, HostView controlPlane) {
        return lane.hostSteps(List.of(joinControlPlane), controlPlane)
                .hostSteps(Features.onHosts(Phase.MEMBER), controlPlane);
    }

    private static OutlineBuilder.LaneBuilder lane(
            OutlineBuilder.StageBuilder stage, HostView host, List<HostStep<?>> becomes) {
        return prepared(stage, host).hostSteps(becomes, host).hostSteps(Features.onHosts(Phase.MEMBER), host);
    }

    private static OutlineBuilder.LaneBuilder prepared(OutlineBuilder.StageBuilder stage, HostView host) {
        return stage.lane(host.name()).hostSteps(Features.onHosts(Phase.PREPARE), host);
    }
}
