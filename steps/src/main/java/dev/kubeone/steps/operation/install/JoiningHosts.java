package dev.kubeone.steps.operation.install;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.cloud.CheckCloudNodes;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.index.FeatureIndex;
import dev.kubeone.steps.join.JoinControlPlane;
import dev.kubeone.steps.join.JoinWorker;
import dev.kubeone.steps.join.KubeadmInit;
import dev.kubeone.steps.network.CheckPodNetwork;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.sequence.LeavingHosts;
import dev.kubeone.steps.step.Need;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Plans one lane for each joining host, so that a slow host does not delay the others. The first control plane node
 * starts when its host is prepared, and each other host joins when both are ready.
 */
public final class JoiningHosts {
    private static final KubeadmInit INIT = new KubeadmInit();
    private static final JoinControlPlane JOIN_CONTROL_PLANE = new JoinControlPlane();
    private static final JoinWorker JOIN_WORKER = new JoinWorker();
    private static final CheckControlPlane GATE = new CheckControlPlane();
    private static final CheckCloudNodes CLOUD_NODES = new CheckCloudNodes();
    private static final CheckPodNetwork NETWORK = new CheckPodNetwork();

    /**
     * How the first control plane creates the cluster.
     *
     * @param steps run on it when it is prepared; everything else waits for the last one
     * @param onNodes run afterwards on nodes that exist already, in parallel
     */
    public record Creation(List<PlannedStep> steps, List<PlannedStep> onNodes) {}

    private JoiningHosts() {}

    public static Phase joinHosts() {
        return joinHosts(
                (view, first) -> new Creation(INIT.needed(view, first).stream().toList(), List.of()));
    }

    public static Phase joinHosts(BiFunction<ClusterView, HostView, Creation> creator) {
        return Phase.of((view, outline) -> {
                    var stage = outline.stage("Prepare hosts, join them, deploy addons");
                    view.toInitialise()
                            .ifPresentOrElse(
                                    first -> create(view, stage, first, creator.apply(view, first)),
                                    () -> join(view, stage, Optional.empty()));
                })
                .sharingSteps();
    }

    private static void create(ClusterView view, OutlineBuilder.StageBuilder stage, HostView first, Creation creation) {
        prepared(view, stage, first).add(creation.steps()).needed(view, first, FeatureIndex.onHosts(HostPhase.MEMBER));
        var created =
                Optional.of(creation.steps().get(creation.steps().size() - 1).id());
        join(view, stage, created);
        stage.lane("addons").after(created).needed(view, FeatureIndex.onCluster());
        creation.onNodes()
                .forEach(step -> stage.lane(step.host()).after(created).add(step));
    }

    /**
     * etcd accepts one new member at a time. Joining in parallel was measured to be slower: the API server of a waiting
     * node fails to start, and the kubelet then delays its restart.
     */
    private static void join(ClusterView view, OutlineBuilder.StageBuilder stage, Optional<String> created) {
        var successors = new LeavingHosts(view).successors();
        var hosts = view.without(successors)
                .without(view.toInitialise().stream().toList())
                .joining();
        var previous = Optional.<String>empty();
        for (var host : hosts.stream().filter(HostView::controlPlane).toList()) {
            join(view, prepared(view, stage, host).after(created).after(previous), host);
            previous = Optional.of(Need.id(host.name(), JOIN_CONTROL_PLANE));
        }
        successors.forEach(host -> prepared(view, stage, host));
        hosts.stream()
                .filter(host -> !host.controlPlane())
                .forEach(host -> join(view, prepared(view, stage, host).after(created), host));
    }

    private static OutlineBuilder.LaneBuilder join(ClusterView view, OutlineBuilder.LaneBuilder lane, HostView host) {
        return lane.needed(view, host, List.of(host.controlPlane() ? JOIN_CONTROL_PLANE : JOIN_WORKER))
                .needed(view, host, FeatureIndex.onHosts(HostPhase.MEMBER));
    }

    private static OutlineBuilder.LaneBuilder prepared(
            ClusterView view, OutlineBuilder.StageBuilder stage, HostView host) {
        return stage.lane(host.name()).needed(view, host, FeatureIndex.onHosts(HostPhase.PREPARE));
    }

    /**
     * Joins one of the {@link LeavingHosts#successors} and checks it.
     *
     * @param later the control planes that join after it
     * @param members the number of etcd members afterwards
     */
    public static void joinPrepared(
            ClusterView view, OutlineBuilder.LaneBuilder lane, HostView host, List<HostView> later, int members) {
        var inCloud = CLOUD_NODES.needed(view.only(List.of(host)));
        join(view, lane, host)
                .add(GATE.planned(view.without(later), host, members, "join"))
                .add(inCloud.map(step ->
                        step.toBuilder().id(step.id() + "/" + host.name()).build()))
                .needed(view, host, List.of(NETWORK));
    }

    public static Phase checkJoined() {
        return Phase.of((view, outline) -> {
            var leaving = new LeavingHosts(view);
            var present = view.without(leaving.successors());
            var hosts = leaving.joinedBeforeRemovals();
            var stage = outline.stage("Check the joined hosts");
            stage.lane("cluster").needed(present, hosts.isEmpty() ? List.of() : List.of(CLOUD_NODES));
            stage.eachHost(present, hosts, List.of(NETWORK));
        });
    }
}
