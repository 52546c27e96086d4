package dev.kubeone.steps.operation.restore;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.bundle.BundlePhases;
import dev.kubeone.steps.etcd.data.ControlPlaneIntact;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.etcd.data.PruneKeptData;
import dev.kubeone.steps.etcd.data.ReplaceEtcdData;
import dev.kubeone.steps.etcd.data.RetireMember;
import dev.kubeone.steps.etcd.data.StartControlPlane;
import dev.kubeone.steps.etcd.data.StopControlPlane;
import dev.kubeone.steps.nodes.IdentityGuards;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.os.OsCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.restore.PrepareRestore;
import dev.kubeone.steps.restore.RestorePoint;
import dev.kubeone.steps.restore.UploadSnapshot;
import java.util.List;

/**
 * Restores a backup on existing control planes, all in parallel. Whatever can fail because of the backup or a full disk
 * happens before anything stops, and every API server is stopped before any member has the restored data.
 */
final class InPlace {
    private InPlace() {}

    static Phase phases() {
        return Phase.group(
                BundlePhases.pushImages(),
                prepareData(),
                stopControlPlanes(),
                startControlPlanes(),
                AfterRestore.updateObjects(),
                AfterRestore.restartAgents(),
                AfterRestore.updatePodRanges(),
                AfterRestore.updateKubeadmObjects(),
                AfterRestore.awaitRecovery());
    }

    static List<Guard> guards(ClusterView view) {
        return List.of(
                OsCheck.OS.rootAccess(),
                new IdentityGuards.UniqueIdentities(),
                new IdentityGuards.NotInAnotherCluster(),
                new ControlPlaneIntact(RestorePoint.inPlace(view)::contains));
    }

    private static Phase prepareData() {
        var backup = new TakeBackup();
        var prune = new PruneKeptData();
        var upload = new UploadSnapshot();
        var prepare = new PrepareRestore();
        return Phase.of((view, outline) -> {
            var point = RestorePoint.of(view).orElseThrow();
            var members = members(view, point);
            var stage = outline.stage("Prepare the restored data");
            if (point.members().stream().anyMatch(MemberData::responds)) {
                var undo = backup.planned(view, "keeps the current state, so that the restore can be undone");
                stage.lane("cluster")
                        .add(undo.map(step -> step.toBuilder()
                                .id(step.id() + Backup.BEFORE_RESTORE)
                                .build()));
            }
            members.forEach(member -> stage.lane(member.host().name())
                    .add(prune.beforeRestore(
                            member.host(), point.replacement(), point.backup().bytes()))
                    .add(upload.planned(member.host(), point.backup(), point.replacement()))
                    .add(prepare.planned(view, point, member, members)));
            var retired = view.controlPlanes().stream()
                    .filter(host -> !host.member() && host.facts().cluster().etcdData());
            stage.eachHost(retired.toList(), host -> prune.beforeRetirement(host, point.replacement()));
        });
    }

    private static Phase stopControlPlanes() {
        var stop = new StopControlPlane();
        var retire = new RetireMember();
        return Phase.of((view, outline) -> {
            var replacement = RestorePoint.of(view).orElseThrow().replacement();
            var hosts = view.controlPlanes().stream()
                    .filter(host -> host.member() || host.facts().cluster().etcdData());
            outline.stage("Stop the control planes")
                    .eachHost(
                            hosts.toList(),
                            host -> host.member() ? stop.planned(host, false) : retire.planned(host, replacement));
        });
    }

    private static Phase startControlPlanes() {
        var replace = new ReplaceEtcdData();
        var start = new StartControlPlane();
        return Phase.of((view, outline) -> {
            var point = RestorePoint.of(view).orElseThrow();
            var stage = outline.stage("Start the control planes with the restored data");
            RestorePoint.inPlace(view)
                    .forEach(host -> stage.lane(host.name())
                            .add(replace.planned(host, point.replacement()))
                            .add(start.planned(host, point.replacement(), point.expected(members(view, point)))));
        });
    }

    private static List<PrepareRestore.Member> members(ClusterView view, RestorePoint point) {
        return RestorePoint.inPlace(view).stream()
                .flatMap(host -> point.members().stream()
                        .filter(member -> member.host().equals(host.name()))
                        .map(member -> new PrepareRestore.Member(host, member.name(), member.peerUrl())))
                .toList();
    }
}
