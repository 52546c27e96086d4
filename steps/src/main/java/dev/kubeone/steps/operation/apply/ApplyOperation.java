package dev.kubeone.steps.operation.apply;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.nodes.Quarantine;
import dev.kubeone.steps.operation.Completion;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Operations;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.operation.install.InstallOperation;
import dev.kubeone.steps.operation.upgrade.UpgradeOperation;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.repair.Repair;
import dev.kubeone.steps.sequence.EndpointChange;
import java.util.List;

/** Combines repair, install, upgrade and reconcile as the cluster needs them. */
public final class ApplyOperation implements Operation {
    @Override
    public List<Guard> guards(ClusterView view) {
        var repair = new Repair(view);
        var after = repair.after();
        return repair.guards(EndpointChange.guards(after, guardsAfter(after)));
    }

    private static List<Guard> guardsAfter(ClusterView view) {
        var needs = Needs.of(view);
        if (needs.upgrades()) {
            return UpgradeOperation.guards(needs.joins());
        }
        return needs.joins()
                ? InstallOperation.guards()
                : Operations.of(needs.kind()).guards(view);
    }

    @Override
    public boolean acceptsForeignCluster(ClusterView view) {
        return ApplySequence.adopts(view);
    }

    @Override
    public Sequence sequence() {
        return ApplySequence.toApply();
    }

    @Override
    public Completion completion(ClusterView view) {
        return Completion.CONVERGED;
    }

    @Override
    public Quarantine quarantine(ClusterView view) {
        var quarantine = Quarantine.of(view);
        return Needs.of(new Repair(quarantine.view()).after()).upgrades() ? quarantine : Quarantine.none(view);
    }

    @Override
    public RunKind planKind(RunKind requested, ClusterView view) {
        return Needs.of(new Repair(view).after()).kind();
    }
}
