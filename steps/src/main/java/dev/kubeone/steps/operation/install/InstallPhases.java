package dev.kubeone.steps.operation.install;

import dev.kubeone.model.messages.RunScope;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.record.ClusterRecord;
import dev.kubeone.steps.addons.CheckReadiness;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.bundle.BundlePhases;
import dev.kubeone.steps.cloud.CheckCloudNodes;
import dev.kubeone.steps.controlplane.CheckComponents;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.index.FeatureIndex;
import dev.kubeone.steps.network.CheckPodNetwork;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.packages.PullImages;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.record.ObservedRecord;
import dev.kubeone.steps.sequence.ClusterFindings;
import dev.kubeone.steps.sequence.ComponentChecks;
import dev.kubeone.steps.sequence.Drift;
import dev.kubeone.steps.sequence.MachineStages;
import java.util.List;

/** Creates a cluster or completes its installation. The features define the steps, and this class defines their order. */
public final class InstallPhases {
    private InstallPhases() {}

    public static Phase all() {
        return with(JoiningHosts.joinHosts(), backUp());
    }

    /** Existing nodes are configured before the joins, because new ones inherit the cluster's configuration. */
    public static Phase with(Phase joinHosts, Phase last) {
        var install = Phase.group(
                Drift.fixEveryKind(),
                BundlePhases.pushBundle(),
                Drift.configureNodes(observed -> false),
                joinHosts,
                Drift.protectEtcd(),
                Drift.reconcileAddons(),
                MachineStages.rollOutMachines(),
                checkCluster(),
                BundlePhases.pruneBundle(),
                last,
                reportFindings());
        return Phase.either(InstallPhases::preparesOnly, prepareHosts(), install);
    }

    /** Whether the run stops after it has prepared the hosts that are not nodes yet. */
    public static boolean preparesOnly(ClusterView view) {
        return view.options(RunScope.class).prepareOnly() && !view.joining().isEmpty();
    }

    /** Images are pulled until a host has joined, so that step would never be up to date. */
    private static Phase prepareHosts() {
        var steps = FeatureIndex.onHosts(HostPhase.PREPARE).stream()
                .filter(step -> !(step instanceof PullImages))
                .toList();
        return Phase.of((view, outline) -> outline.stage("Prepare hosts").eachHost(view, view.joining(), steps));
    }

    /** Checks the whole cluster after any change, because the run may resume an earlier install. */
    private static Phase checkCluster() {
        var cloudNodes = new CheckCloudNodes();
        var readiness = new CheckReadiness();
        var components = new CheckComponents();
        var network = new CheckPodNetwork();
        return Phase.of((view, outline) -> {
            if (!outline.isEmpty() || !view.servingHosts().stream().allMatch(InstallPhases::ready)) {
                var stage = outline.stage("Check the cluster");
                stage.lane("cluster")
                        .needed(view, List.of(cloudNodes))
                        .add(readiness.needed(view))
                        .needed(view, List.of(components));
                stage.eachHost(view, view.servingHosts(), List.of(network));
                ComponentChecks.checkPolicies(view, view.servingHosts(), outline);
            }
        });
    }

    /** The run that finishes an install takes the backup, whichever began it. */
    private static Phase backUp() {
        var backup = new TakeBackup();
        return Phase.of((view, outline) -> {
            var observed = outline.observed();
            var isNew = observed.toInitialise().isPresent()
                    || new ObservedRecord(observed)
                            .record()
                            .filter(ClusterRecord::beingInstalled)
                            .isPresent();
            if (isNew && !outline.isEmpty()) {
                outline.stage("Back up the cluster")
                        .lane(PlannedStep.CLUSTER)
                        .add(backup.automatic(view, "only a backup keeps the CAs and keys outside the hosts")
                                .skippable()
                                .planned());
            }
        });
    }

    /** Planned steps may resolve findings. Without steps, the cluster may still have problems to report. */
    private static Phase reportFindings() {
        return Phase.of((view, outline) -> {
            if (outline.isEmpty()) {
                ClusterFindings.of(view).forEach(outline::found);
            }
        });
    }

    private static boolean ready(HostView host) {
        return host.node() != null && host.node().ready();
    }
}
