package dev.kubeone.steps.operation.restore;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.steps.etcd.data.RestartNodeAgents;
import dev.kubeone.steps.join.KubeadmInit;
import dev.kubeone.steps.kubeadm.ComponentArguments;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.operation.install.InstallPhases;
import dev.kubeone.steps.operation.install.JoiningHosts;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.restore.PrepareRestore;
import dev.kubeone.steps.restore.RemoveLostNodes;
import dev.kubeone.steps.restore.RemoveLostPods;
import dev.kubeone.steps.restore.RestorePoint;
import dev.kubeone.steps.restore.UploadSnapshot;
import dev.kubeone.steps.rotation.InstallKeys;
import dev.kubeone.steps.rotation.PublishCa;
import dev.kubeone.steps.sequence.AfterOutage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rebuilds a cluster with the steps of an install, in which {@code kubeadm init} starts from the backup's CAs and data.
 * Workers that survived stay nodes.
 */
final class OnNewHosts {
    private static final KubeadmInit INIT = new KubeadmInit();
    private static final UploadSnapshot UPLOAD = new UploadSnapshot();
    private static final PrepareRestore PREPARE = new PrepareRestore();
    private static final RemoveLostNodes LOST_NODES = new RemoveLostNodes();
    private static final RemoveLostPods LOST_PODS = new RemoveLostPods();
    private static final InstallKeys KEYS = new InstallKeys();
    private static final PublishCa PUBLISH = new PublishCa();
    private static final RestartNodeAgents RESTART = new RestartNodeAgents();

    private OnNewHosts() {}

    static Phase phases() {
        var joinHosts = JoiningHosts.joinHosts(OnNewHosts::fromBackup);
        return Phase.group(
                InstallPhases.with(joinHosts, Phase.group()),
                AfterOutage.awaitWorkloads(observed -> Optional.of("the pods of lost hosts have to be replaced")));
    }

    private static JoiningHosts.Creation fromBackup(ClusterView view, HostView first) {
        var point = RestorePoint.of(view).orElseThrow();
        var replacement = point.replacement();
        var member = new PrepareRestore.Member(
                first,
                first.nodeName(),
                "https://" + ComponentArguments.inUrl(first.config().privateAddress()) + ":2380");
        var rotation = point.lineage().caRotation();
        var seeded = Stream.of(
                        UPLOAD.planned(first, point.backup(), replacement),
                        PREPARE.planned(view, point, member, List.of(member)),
                        LOST_NODES.planned(view, first, point),
                        INIT.seeded(view, first, replacement.work()),
                        LOST_PODS.planned(first, point, point.expected(List.of(member))),
                        rotation.flatMap(set -> KEYS.planned(view, first, Credential.CA, set, true)),
                        PUBLISH.planned(first)
                                .filter(any -> point.lineage().then().cas().size() > 1))
                .flatMap(Optional::stream)
                .toList();
        var survivors =
                view.workers().stream().filter(HostView::member).flatMap(host -> RESTART.planned(host).stream());
        return new JoiningHosts.Creation(seeded, survivors.toList());
    }
}
