package dev.kubeone.steps.operation.apply;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.drain.LocalVolumes;
import dev.kubeone.steps.endpoint.PreviousEndpoints;
import dev.kubeone.steps.nodes.Quarantine;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.operation.install.InstallOperation;
import dev.kubeone.steps.operation.reconcile.ReconcileOperation;
import dev.kubeone.steps.operation.upgrade.UpgradeOperation;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.repair.Repair;
import dev.kubeone.steps.sequence.EndpointChange;
import dev.kubeone.steps.versions.VersionGuards;
import java.util.List;
import java.util.stream.Stream;

/** Combines repair, install, upgrade and reconcile as the cluster needs them. */
public final class ApplyOperation implements Operation {
    @Override
    public List<Guard> guards(ClusterView view) {
        var repair = new Repair(view);
        var after = repair.after();
        // The other guards would advise changes to hosts that the manifest no longer has.
        var replaceable = new ControlPlanesReplaceable();
        if (!replaceable.blockers(after).isEmpty()) {
            return repair.guards(List.of(replaceable));
        }
        var guards = Stream.concat(guardsAfter(after).stream(), Stream.of(replaceable, new LocalVolumes()))
                .toList();
        return repair.guards(EndpointChange.guards(after, guards));
    }

    private static List<Guard> guardsAfter(ClusterView view) {
        var needs = Needs.of(view);
        if (needs.upgrades()) {
            return UpgradeOperation.guards(needs.joins());
        }
        if (needs.joins()) {
            return InstallOperation.guards();
        }
        return needs.creates() ? new InstallOperation().guards(view) : new ReconcileOperation().guards(view);
    }

    @Override
    public boolean acceptsForeignCluster(ClusterView view) {
        return ApplyPhases.adopts(view);
    }

    /** A change of the endpoint would precede the upgrade. */
    @Override
    public boolean acceptsOldRelease(ClusterView view) {
        return !VersionGuards.UpgradeFirst.inManifest(view)
                && PreviousEndpoints.of(view).isEmpty();
    }

    @Override
    public Phase phases() {
        return ApplyPhases.all();
    }

    @Override
    public Quarantine quarantine(ClusterView view) {
        // A worker that misses a change of the endpoint could not return.
        if (!PreviousEndpoints.of(view).isEmpty()) {
            return Quarantine.none(view);
        }
        var quarantine = Quarantine.of(view);
        var needs = Needs.of(new Repair(quarantine.view()).after());
        if (needs.upgrades()) {
            return quarantine;
        }
        // Otherwise an unreachable worker is a finding, or blocks a new cluster.
        return needs.joins() && !needs.creates() ? Quarantine.ofUnreachable(view) : Quarantine.none(view);
    }

    @Override
    public RunKind planKind(RunKind requested, ClusterView view) {
        return Needs.of(new Repair(view).after()).kind();
    }
}
