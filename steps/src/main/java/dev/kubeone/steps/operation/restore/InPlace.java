package dev.kubeone.steps.operation.restore;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.controlplane.CheckComponents;
import dev.kubeone.steps.dns.RestoreAddons;
import dev.kubeone.steps.etcd.data.ControlPlaneIntact;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.etcd.data.ReplaceEtcdData;
import dev.kubeone.steps.etcd.data.RestartNodeAgents;
import dev.kubeone.steps.etcd.data.RetireMember;
import dev.kubeone.steps.etcd.data.StartControlPlane;
import dev.kubeone.steps.etcd.data.StopControlPlane;
import dev.kubeone.steps.index.Features;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.network.CheckPodNetwork;
import dev.kubeone.steps.nodes.NotInAnotherCluster;
import dev.kubeone.steps.nodes.UniqueIdentities;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.operation.SequenceSteps;
import dev.kubeone.steps.os.OsCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.restore.PrepareRestore;
import dev.kubeone.steps.restore.RestorePoint;
import dev.kubeone.steps.restore.UploadSnapshot;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.Step;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restores a backup on existing control planes, all in parallel. Whatever can fail because of the backup or a full disk
 * happens before anything stops, and every API server is stopped before any member has the restored data.
 */
final class InPlace {

    private final SequenceSteps own = new SequenceSteps();
    private final TakeBackup takeBackup = own.add(new TakeBackup());
    private final UploadSnapshot upload = own.add(new UploadSnapshot());
    private final PrepareRestore prepare = own.add(new PrepareRestore());
    private final StopControlPlane stop = own.add(new StopControlPlane());
    private final RetireMember retire = own.add(new RetireMember());
    private final ReplaceEtcdData replace = own.add(new ReplaceEtcdData());
    private final StartControlPlane start = own.add(new StartControlPlane());
    private final RestartNodeAgents restart = own.add(new RestartNodeAgents());
    private final RestoreAddons addons = own.add(new RestoreAddons());
    private final CheckComponents components = own.add(new CheckComponents());
    private final CheckPodNetwork podNetwork = own.add(new CheckPodNetwork());

    Stream<Step<?>> steps() {
        return own.stream();
    }

    static List<Guard> guards(ClusterView view) {
        return List.of(
                OsCheck.OS.rootAccess(),
                new UniqueIdentities(),
                new NotInAnotherCluster(),
                new ControlPlaneIntact(RestorePoint.inPlace(view)::contains));
    }

    Sequence.Outline outline(ClusterView view, RestorePoint point) {
        var hosts = RestorePoint.inPlace(view);
        var replacement = point.replacement();
        var outline = new OutlineBuilder(view);
        prepare(view, point, outline);

        var stopping = outline.stage("Stop the control planes");
        for (var host : view.controlPlanes()) {
            if (host.member()) {
                stopping.lane(host.name()).planned(stop.planned(host, false)).end();
            } else if (host.facts().cluster().etcdData()) {
                stopping.lane(host.name())
                        .planned(retire.planned(host, replacement))
                        .end();
            }
        }
        stopping.end();

        var starting = outline.stage("Start the control planes with the restored data");
        hosts.forEach(host -> starting.lane(host.name())
                .planned(replace.planned(host, replacement))
                .planned(start.planned(host, replacement))
                .end());
        starting.end();

        var nodes = view.hosts().stream().filter(HostView::member).toList();
        var restarting = outline.stage("Restart the nodes' agents");
        nodes.forEach(host ->
                restarting.lane(host.name()).planned(restart.planned(host)).end());
        restarting.end();

        addons(view, hosts.get(0), point.backup()).ifPresent(step -> {
            var lane = outline.stage("Update kubeadm's objects").lane("cluster").planned(step);
            coreDns(view).forEach(lane::planned);
            lane.end().end();
        });
        // With hosts missing, CoreDNS may have no node until the next apply.
        if (nodes.size() == view.hosts().size()) {
            outline.stage("Check the cluster")
                    .lane("cluster")
                    .clusterSteps(List.of(components))
                    .end()
                    .eachHost(nodes, List.of(podNetwork))
                    .end();
        }
        return outline.outline();
    }

    private void prepare(ClusterView view, RestorePoint point, OutlineBuilder outline) {
        var members = RestorePoint.inPlace(view).stream()
                .flatMap(host -> point.members().stream()
                        .filter(member -> member.host().equals(host.name()))
                        .map(member -> new PrepareRestore.Member(host, member.name(), member.peerUrl())))
                .toList();
        var stage = outline.stage("Prepare the restored data");
        if (point.members().stream().anyMatch(MemberData::responds)) {
            stage.lane("cluster")
                    .planned(takeBackup
                            .planned(view, "keeps the current state, so that the restore can be undone")
                            .map(step -> step.toBuilder()
                                    .id(step.id() + RestorePoint.SAFETY_BACKUP)
                                    .build()))
                    .end();
        }
        members.forEach(member -> stage.lane(member.host().name())
                .planned(upload.planned(member.host(), point.backup(), point.replacement()))
                .planned(prepare.planned(view, point, member, members))
                .end());
        stage.end();
    }

    /** kubeadm overwrites the manifest's settings for CoreDNS, so they are applied as in a new cluster. */
    private static Stream<PlannedStep> coreDns(ClusterView view) {
        var unapplied = view.seeing(new ClusterFacts(view.facts().hosts(), ApiFacts.NONE));
        return Features.onCluster().stream()
                .flatMap(step -> step.all(unapplied).stream())
                .filter(step -> step.subject().equals(Subject.component("coredns")));
    }

    /** A backup from before an upgrade has the previous version's kubeadm configuration, kube-proxy and CoreDNS. */
    private Optional<PlannedStep> addons(ClusterView view, HostView host, Backup backup) {
        var upgraded = RestorePoint.inPlace(view).stream()
                .allMatch(each -> each.facts().components().allAt(view.version()));
        if (!upgraded || backup.kubernetesVersion().equals(view.version())) {
            return Optional.empty();
        }
        var proxy = view.manifest().clusterNetwork().kubeProxy().skipInstallation() ? "" : " kube-proxy";
        return Need.of(
                        addons,
                        host,
                        Difference.of("version of kubeadm's objects", backup.kubernetesVersion(), view.version()))
                .inputs(new RestoreAddons.Inputs(
                        new KubeadmConfig(view).init(host), "kubeadm-config kubelet-config coredns" + proxy))
                .policy(180, 4, true)
                .planned();
    }
}
