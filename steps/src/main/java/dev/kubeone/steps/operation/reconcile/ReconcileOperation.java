package dev.kubeone.steps.operation.reconcile;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.bundle.BundlePhases;
import dev.kubeone.steps.drain.DrainGuards;
import dev.kubeone.steps.encryption.EncryptionSwitch;
import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.etcd.data.EtcdVoters;
import dev.kubeone.steps.helm.LostHelmValues;
import dev.kubeone.steps.index.ClusterExists;
import dev.kubeone.steps.index.Guards;
import dev.kubeone.steps.index.ObjectsAccepted;
import dev.kubeone.steps.losses.LostSettings;
import dev.kubeone.steps.losses.NewerComponents;
import dev.kubeone.steps.nodes.IdentityGuards;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.packages.PackagesCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.repair.MixedEtcd;
import dev.kubeone.steps.runtime.RuntimeGuards;
import dev.kubeone.steps.sequence.AfterOutage;
import dev.kubeone.steps.sequence.ClusterFindings;
import dev.kubeone.steps.sequence.ComponentChecks;
import dev.kubeone.steps.sequence.Drift;
import dev.kubeone.steps.sequence.MachineStages;
import dev.kubeone.steps.versions.VersionGuards;
import java.util.ArrayList;
import java.util.List;

/** Repairs the requested kinds of drift and reports the others. Unreachable hosts are findings, not blockers. */
public final class ReconcileOperation implements Operation {
    @Override
    public List<Guard> guards(ClusterView view) {
        var guards = new ArrayList<>(Guards.toConfigure(
                new ClusterExists(),
                EtcdCheck.ETCD.alarm(),
                new DrainGuards.ForeignCordons(false),
                new VersionGuards.ControlPlaneAtVersion(),
                new IdentityGuards.RenamedHosts(false),
                new EncryptionSwitch(false),
                new LostSettings(
                        view.fixes(DriftKind.files) || view.fixes(DriftKind.containerd)
                                ? LostSettings.Extent.DIFFERING
                                : LostSettings.Extent.NOTHING),
                new LostHelmValues(view.fixes(DriftKind.addons)),
                new NewerComponents(view.fixes(DriftKind.addons) || view.fixes(DriftKind.containerd))));
        if (view.fixes(DriftKind.containerd)) {
            guards.add(new RuntimeGuards.OtherContainerRuntimes());
        }
        if (view.fixes(DriftKind.addons)) {
            guards.add(new ObjectsAccepted());
        }
        if (view.fixes(DriftKind.packages)) {
            guards.add(PackagesCheck.PACKAGES.packagedKubernetes());
        }
        if (!onlyReports(view)) {
            guards.add(new EtcdVoters());
        }
        return guards;
    }

    @Override
    public boolean onlyReports(ClusterView view) {
        return view.options(RunKind.ReconcileOptions.class).fix().isEmpty();
    }

    /** A kubelet that is newer than the API servers blocks the upgrade until its package is restored. */
    @Override
    public boolean acceptsOldRelease(ClusterView view) {
        return view.options(RunKind.ReconcileOptions.class).fix().stream().allMatch(DriftKind.packages::equals);
    }

    @Override
    public Phase phases() {
        return Phase.group(
                Phase.viewing(MixedEtcd::reliable),
                reportNotAdopted(),
                Phase.viewing(ClusterView::nodes),
                BundlePhases.pushBundle(),
                Drift.configureNodes(observed -> false),
                Drift.protectEtcd(),
                Drift.reconcileAddons(),
                MachineStages.rollOutMachines(),
                ComponentChecks.checkDeployed(),
                AfterOutage.awaitWorkloads(),
                reportFindings());
    }

    public static Phase reportNotAdopted() {
        return Phase.of((view, outline) -> outline.found(ClusterFindings.notAdopted(view)))
                .when(Ownership::isForeign);
    }

    private static Phase reportFindings() {
        return Phase.of((nodes, outline) ->
                ClusterFindings.of(MixedEtcd.reliable(outline.observed())).forEach(outline::found));
    }
}
