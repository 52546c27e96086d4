package dev.kubeone.steps.operation.patch;

import dev.kubeone.steps.plan.ClusterView;

/** Installs the available updates, and reboots the hosts that need it. */
public final class PatchOperation extends MaintenanceOperation {
    @Override
    protected Maintenance maintenance(ClusterView view) {
        return Maintenance.toPatch(view);
    }
}
