package dev.kubeone.steps.operation.upgrade;

import dev.kubeone.steps.controlplane.ControlPlanePodsAllowed;
import dev.kubeone.steps.disk.DiskCheck;
import dev.kubeone.steps.drain.BudgetsCanBeMet;
import dev.kubeone.steps.drain.ForeignCordons;
import dev.kubeone.steps.drain.PodsMayLeave;
import dev.kubeone.steps.drain.RoomToDrain;
import dev.kubeone.steps.drain.WebhooksAnswer;
import dev.kubeone.steps.encryption.EncryptionSwitch;
import dev.kubeone.steps.etcd.EtcdHealthy;
import dev.kubeone.steps.etcd.ZombieMembers;
import dev.kubeone.steps.etcd.space.EtcdQuota;
import dev.kubeone.steps.etcd.storage.StorageCheck;
import dev.kubeone.steps.index.ClusterExists;
import dev.kubeone.steps.index.Guards;
import dev.kubeone.steps.kubelet.FilesEditedByHand;
import dev.kubeone.steps.kubelet.KubeadmEditedByHand;
import dev.kubeone.steps.losses.LostSettings;
import dev.kubeone.steps.losses.NewerComponents;
import dev.kubeone.steps.nodes.HostsAreNodes;
import dev.kubeone.steps.nodes.NodesReady;
import dev.kubeone.steps.nodes.Quarantine;
import dev.kubeone.steps.nodes.RenamedHosts;
import dev.kubeone.steps.nodes.SelectedHosts;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.operation.patch.Maintenance;
import dev.kubeone.steps.pki.CertificatesHold;
import dev.kubeone.steps.pki.NoCaRotation;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.updates.HostUpdates;
import dev.kubeone.steps.updates.ReturnsAfterReboot;
import dev.kubeone.steps.versions.DnsMigration;
import dev.kubeone.steps.versions.NoDowngrade;
import dev.kubeone.steps.versions.RemovedApisInUse;
import dev.kubeone.steps.versions.SkewPolicy;
import dev.kubeone.steps.versions.UpgradeFirst;
import dev.kubeone.steps.workloads.UnhealthyWorkloads;
import java.util.List;
import java.util.stream.Stream;

/** Upgrades a cluster to the manifest's version. */
public final class UpgradeOperation implements Operation {
    @Override
    public List<Guard> guards(ClusterView view) {
        var returns = new ReturnsAfterReboot(Maintenance.toPatchIfRequested(view)::takesOutOfService);
        return Stream.concat(Stream.of(new SelectedHosts(true), HostUpdates.known(), returns), guards(false).stream())
                .toList();
    }

    @Override
    public boolean acceptsOldRelease(ClusterView view) {
        return !UpgradeFirst.inManifest(view);
    }

    @Override
    public Phase phases() {
        return UpgradePhases.all();
    }

    @Override
    public Quarantine quarantine(ClusterView view) {
        return Quarantine.of(SelectedHosts.narrowed(view));
    }

    @Override
    public List<String> notes(ClusterView view) {
        return Maintenance.toPatchIfRequested(view).notes();
    }

    /** @param joins whether the same run adds hosts after the upgrade */
    public static List<Guard> guards(boolean joins) {
        return Guards.toInstall(
                joins,
                new ClusterExists(),
                new HostsAreNodes(joins),
                new RenamedHosts(true),
                new NodesReady(),
                new ForeignCordons(true),
                new NoForeignLock(),
                new NoDowngrade(),
                new SkewPolicy(),
                DiskCheck.DISK.upgradeSpace(),
                StorageCheck.STORAGE.copySpace(),
                new CertificatesHold(),
                new NoCaRotation(),
                new EtcdHealthy(),
                new EtcdQuota(),
                new ZombieMembers(),
                new BudgetsCanBeMet(),
                new PodsMayLeave(UpgradeOperation::drains),
                new RoomToDrain(UpgradeOperation::drains),
                new RemovedApisInUse(),
                new DnsMigration(),
                new UnhealthyWorkloads(),
                new WebhooksAnswer(),
                new ControlPlanePodsAllowed(),
                new LostSettings(LostSettings.Extent.EVERYTHING),
                new NewerComponents(true),
                new KubeadmEditedByHand(),
                new FilesEditedByHand(),
                new EncryptionSwitch(true));
    }

    static boolean drains(ClusterView view, HostView host) {
        var patch = Maintenance.toPatchIfRequested(view);
        return !host.facts().software().kubelet().equals(view.version()) || patch.takesOutOfService(host);
    }
}
