package dev.kubeone.steps.operation.reboot;

import dev.kubeone.steps.operation.patch.Maintenance;
import dev.kubeone.steps.operation.patch.MaintenanceOperation;
import dev.kubeone.steps.plan.ClusterView;

/** Reboots all hosts, or those that need it. */
public final class RebootOperation extends MaintenanceOperation {
    @Override
    protected Maintenance maintenance(ClusterView view) {
        return Maintenance.toReboot(view);
    }
}
