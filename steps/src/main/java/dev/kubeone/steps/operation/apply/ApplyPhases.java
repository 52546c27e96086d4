package dev.kubeone.steps.operation.apply;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.bundle.BundlePhases;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.operation.adopt.AdoptOperation;
import dev.kubeone.steps.operation.install.InstallPhases;
import dev.kubeone.steps.operation.install.JoiningHosts;
import dev.kubeone.steps.operation.reconcile.ReconcileOperation;
import dev.kubeone.steps.operation.upgrade.UpgradePhases;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.repair.Repair;
import dev.kubeone.steps.sequence.AfterOutage;
import dev.kubeone.steps.sequence.ClusterFindings;
import dev.kubeone.steps.sequence.ComponentChecks;
import dev.kubeone.steps.sequence.Drift;
import dev.kubeone.steps.sequence.EndpointChange;
import dev.kubeone.steps.sequence.MachineStages;
import java.util.Optional;

/** Converges a cluster to its manifest in one plan. */
final class ApplyPhases {
    private ApplyPhases() {}

    /** The upgrade precedes the joins, because a kubelet must not be newer than an API server. */
    static Phase all() {
        var converge = Phase.group(
                Repair.repairNodes(),
                BundlePhases.pushBundle().when(ApplyPhases::mayAdopt),
                EndpointChange.changeEndpoint(),
                Phase.either(ApplyPhases::mayAdopt, AdoptOperation.adoptHosts(), ReconcileOperation.reportNotAdopted()),
                HostRemoval.cordonFirst(),
                UpgradePhases.upgradeNodes()
                        .onNodes()
                        .when(view -> Needs.of(view).upgrades()),
                HostRemoval.prepareRemovals(),
                Drift.configureNodes(
                        observed -> Needs.of(new Repair(observed).after()).upgrades()),
                JoiningHosts.joinHosts(),
                Drift.protectEtcd(),
                Drift.reconcileAddons(),
                MachineStages.rollOutMachines(),
                JoiningHosts.checkJoined(),
                ComponentChecks.checkDeployed(),
                HostRemoval.removeHosts(),
                Phase.viewing(ClusterView::staying),
                AfterOutage.awaitWorkloads(ApplyPhases::outage),
                BundlePhases.pruneBundle(),
                reportFindings());
        return Phase.either(
                view -> Needs.of(view).creates() || InstallPhases.preparesOnly(view), InstallPhases.all(), converge);
    }

    static boolean adopts(ClusterView view) {
        return view.options(RunKind.ApplyOptions.class).adoptKubeOne() && Ownership.isKubeOnes(view);
    }

    /** A worker node that was down during the adoption is adopted when it returns. */
    private static boolean mayAdopt(ClusterView view) {
        return adopts(view) || !Ownership.isForeign(view);
    }

    private static Optional<String> outage(ClusterView observed) {
        return new Repair(observed).deletesNodes()
                ? Optional.of("the pods of deleted Nodes have to be replaced")
                : Optional.empty();
    }

    /** Findings describe what was observed, apart from what the run repairs or joins. */
    private static Phase reportFindings() {
        return Phase.of((predicted, outline) -> {
            var view = new Repair(outline.observed()).after();
            ClusterFindings.of(view.joining().isEmpty() ? view : view.nodes().without(view.standIns()))
                    .forEach(outline::found);
        });
    }
}
