package dev.kubeone.steps.operation.upgrade;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.controlplane.ControlPlanePodsAllowed;
import dev.kubeone.steps.disk.DiskCheck;
import dev.kubeone.steps.drain.BudgetsCanBeMet;
import dev.kubeone.steps.drain.DrainGuards;
import dev.kubeone.steps.encryption.EncryptionSwitch;
import dev.kubeone.steps.etcd.EtcdHealthy;
import dev.kubeone.steps.etcd.ZombieMembers;
import dev.kubeone.steps.etcd.space.EtcdQuota;
import dev.kubeone.steps.etcd.storage.StorageCheck;
import dev.kubeone.steps.index.ClusterExists;
import dev.kubeone.steps.index.Guards;
import dev.kubeone.steps.kubelet.KubeletGuards;
import dev.kubeone.steps.losses.LostSettings;
import dev.kubeone.steps.losses.NewerComponents;
import dev.kubeone.steps.nodes.HostsAreNodes;
import dev.kubeone.steps.nodes.IdentityGuards;
import dev.kubeone.steps.nodes.NodesReady;
import dev.kubeone.steps.nodes.Quarantine;
import dev.kubeone.steps.nodes.SelectedHosts;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.operation.patch.Maintenance;
import dev.kubeone.steps.pki.PkiGuards;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.updates.HostUpdates;
import dev.kubeone.steps.updates.ReturnsAfterReboot;
import dev.kubeone.steps.versions.DnsMigration;
import dev.kubeone.steps.versions.RemovedApisInUse;
import dev.kubeone.steps.versions.SkewPolicy;
import dev.kubeone.steps.versions.VersionGuards;
import dev.kubeone.steps.workloads.WorkloadGuards;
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
        return !VersionGuards.UpgradeFirst.inManifest(view);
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
                new IdentityGuards.RenamedHosts(true),
                new NodesReady(),
                new DrainGuards.ForeignCordons(true),
                new NoForeignLock(),
                new VersionGuards.NoDowngrade(),
                new SkewPolicy(),
                DiskCheck.DISK.upgradeSpace(),
                StorageCheck.STORAGE.copySpace(),
                new PkiGuards.CertificatesHold(),
                new PkiGuards.NoCaRotation(),
                new EtcdHealthy(),
                new EtcdQuota(),
                new ZombieMembers(),
                new BudgetsCanBeMet(),
                new DrainGuards.PodsMayLeave(UpgradeOperation::drains),
                new DrainGuards.RoomToDrain(UpgradeOperation::drains),
                new RemovedApisInUse(),
                new DnsMigration(),
                new WorkloadGuards.UnhealthyWorkloads(),
                new DrainGuards.WebhooksAnswer(),
                new ControlPlanePodsAllowed(),
                new LostSettings(LostSettings.Extent.EVERYTHING),
                new NewerComponents(true),
                new KubeletGuards.KubeadmEditedByHand(),
                new KubeletGuards.FilesEditedByHand(),
                new EncryptionSwitch(true));
    }

    static boolean drains(ClusterView view, HostView host) {
        var patch = Maintenance.toPatchIfRequested(view);
        return !host.facts().software().kubelet().equals(view.version()) || patch.takesOutOfService(host);
    }

    /** Checks that no KubeOne upgrade is in progress. KubeOne labels the nodes that it is upgrading. */
    public static final class NoForeignLock implements Guard {
        static final String LABEL = "kubeone.io/upgrade-in-progress";

        @Override
        public List<Blocker> blockers(ClusterView view) {
            return view.facts().api().nodes().stream()
                    .filter(node -> node.labels().containsKey(LABEL))
                    .map(node -> blocker(
                            node.name(),
                            "a KubeOne upgrade of the node is in progress",
                            "wait for it to finish; if it was aborted, run: kubectl label node " + node.name() + " "
                                    + LABEL + "-"))
                    .toList();
        }
    }
}
