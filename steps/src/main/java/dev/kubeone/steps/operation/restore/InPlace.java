package dev.kubeone.steps.operation.restore;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.etcd.data.ControlPlaneIntact;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.etcd.data.PruneKeptData;
import dev.kubeone.steps.etcd.data.ReplaceEtcdData;
import dev.kubeone.steps.etcd.data.RetireMember;
import dev.kubeone.steps.etcd.data.StartControlPlane;
import dev.kubeone.steps.etcd.data.StopControlPlane;
import dev.kubeone.steps.nodes.NotInAnotherCluster;
import dev.kubeone.steps.nodes.UniqueIdentities;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.operation.SequenceSteps;
import dev.kubeone.steps.os.OsCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.restore.PrepareRestore;
import dev.kubeone.steps.restore.RestorePoint;
import dev.kubeone.steps.restore.UploadSnapshot;
import dev.kubeone.steps.step.Step;
import java.util.List;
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
    private final PruneKeptData prune = own.add(new PruneKeptData());
    private final AfterRestore after = new AfterRestore();

    Stream<Step<?>> steps() {
        return Stream.concat(own.stream(), after.steps());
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
                .planned(start.planned(host, replacement, point.expected(members(view, point))))
                .end());
        starting.end();

        after.add(view, point, outline);
        return outline.outline();
    }

    private static List<PrepareRestore.Member> members(ClusterView view, RestorePoint point) {
        return RestorePoint.inPlace(view).stream()
                .flatMap(host -> point.members().stream()
                        .filter(member -> member.host().equals(host.name()))
                        .map(member -> new PrepareRestore.Member(host, member.name(), member.peerUrl())))
                .toList();
    }

    private void prepare(ClusterView view, RestorePoint point, OutlineBuilder outline) {
        var members = members(view, point);
        var stage = outline.stage("Prepare the restored data");
        if (point.members().stream().anyMatch(MemberData::responds)) {
            stage.lane("cluster")
                    .planned(takeBackup
                            .planned(view, "keeps the current state, so that the restore can be undone")
                            .map(step -> step.toBuilder()
                                    .id(step.id() + Backup.BEFORE_RESTORE)
                                    .build()))
                    .end();
        }
        members.forEach(member -> stage.lane(member.host().name())
                .planned(prune.beforeRestore(
                        member.host(), point.replacement(), point.backup().bytes()))
                .planned(upload.planned(member.host(), point.backup(), point.replacement()))
                .planned(prepare.planned(view, point, member, members))
                .end());
        view.controlPlanes().stream()
                .filter(host -> !host.member() && host.facts().cluster().etcdData())
                .forEach(host -> stage.lane(host.name())
                        .planned(prune.beforeRetirement(host, point.replacement()))
                        .end());
        stage.end();
    }
}
