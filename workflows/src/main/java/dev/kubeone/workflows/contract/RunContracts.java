package dev.kubeone.workflows.contract;

import dev.kubeone.model.plan.RunKind;

/** The workflow interface of each kind of run. */
public final class RunContracts {
    private RunContracts() {}

    public static Class<? extends ClusterRun> of(RunKind kind) {
        return switch (kind) {
            case INSTALL -> InstallWorkflow.class;
            case UPGRADE -> UpgradeWorkflow.class;
            case RECONCILE -> ReconcileWorkflow.class;
            case RESET -> ResetWorkflow.class;
            case APPLY -> ApplyWorkflow.class;
            case ADOPT -> AdoptWorkflow.class;
            case RESTORE -> RestoreWorkflow.class;
            case RECOVER -> RecoverWorkflow.class;
            case RENEW -> RenewWorkflow.class;
            case ROTATE -> RotateWorkflow.class;
            case PATCH -> PatchWorkflow.class;
            case REBOOT -> RebootWorkflow.class;
        };
    }
}
