package dev.kubeone.steps.planner;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.adopt.AdoptOperation;
import dev.kubeone.steps.operation.apply.ApplyOperation;
import dev.kubeone.steps.operation.install.InstallOperation;
import dev.kubeone.steps.operation.patch.PatchOperation;
import dev.kubeone.steps.operation.reboot.RebootOperation;
import dev.kubeone.steps.operation.reconcile.ReconcileOperation;
import dev.kubeone.steps.operation.recover.RecoverOperation;
import dev.kubeone.steps.operation.renew.RenewOperation;
import dev.kubeone.steps.operation.reset.ResetOperation;
import dev.kubeone.steps.operation.restore.RestoreOperation;
import dev.kubeone.steps.operation.rotate.RotateOperation;
import dev.kubeone.steps.operation.upgrade.UpgradeOperation;

/** Looks up operations by run kind. */
public final class Operations {

    private Operations() {}

    public static Operation of(RunKind kind) {
        return switch (kind) {
            case INSTALL -> new InstallOperation();
            case UPGRADE -> new UpgradeOperation();
            case RECONCILE -> new ReconcileOperation();
            case RESET -> new ResetOperation();
            case APPLY -> new ApplyOperation();
            case ADOPT -> new AdoptOperation();
            case RESTORE -> new RestoreOperation();
            case RECOVER -> new RecoverOperation();
            case RENEW -> new RenewOperation();
            case ROTATE -> new RotateOperation();
            case PATCH -> new PatchOperation();
            case REBOOT -> new RebootOperation();
        };
    }
}
