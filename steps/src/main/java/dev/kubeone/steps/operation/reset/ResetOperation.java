package dev.kubeone.steps.operation.reset;

import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.nodes.IdentityGuards;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.os.OsCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Removes a cluster. Unreachable or partially installed hosts and an unavailable API do not block it. */
public final class ResetOperation implements Operation {
    @Override
    public List<Guard> guards(ClusterView view) {
        return List.of(
                OsCheck.OS.rootAccess(),
                new IdentityGuards.NotInAnotherCluster(),
                EtcdCheck.ETCD.otherFiles(true),
                new ResetGuards.ApiSilent(),
                new ResetGuards.LastBackup(),
                new ResetGuards.CleanupNeedsApi());
    }

    @Override
    public boolean acceptsOldRelease(ClusterView view) {
        return true;
    }

    @Override
    public Phase phases() {
        return ResetPhases.all();
    }
}
