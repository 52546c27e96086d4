package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.RunContracts.AdoptWorkflow;
import dev.kubeone.workflows.contract.RunContracts.ApplyWorkflow;
import dev.kubeone.workflows.contract.RunContracts.InstallWorkflow;
import dev.kubeone.workflows.contract.RunContracts.PatchWorkflow;
import dev.kubeone.workflows.contract.RunContracts.RebootWorkflow;
import dev.kubeone.workflows.contract.RunContracts.ReconcileWorkflow;
import dev.kubeone.workflows.contract.RunContracts.RecoverWorkflow;
import dev.kubeone.workflows.contract.RunContracts.RenewWorkflow;
import dev.kubeone.workflows.contract.RunContracts.ResetWorkflow;
import dev.kubeone.workflows.contract.RunContracts.RestoreWorkflow;
import dev.kubeone.workflows.contract.RunContracts.RotateWorkflow;
import dev.kubeone.workflows.contract.RunContracts.UpgradeWorkflow;
import io.temporal.workflow.WorkflowInit;

/** The workflow of each kind of run. Temporal needs a class for each workflow type. */
public final class RunWorkflows {
    private RunWorkflows() {}

    public static final class InstallWorkflowImpl extends ClusterRunWorkflow implements InstallWorkflow {

        @WorkflowInit
        public InstallWorkflowImpl(RunRequest request) {
            super(RunKind.INSTALL, request);
        }

        @Override
        public RunStatus install(RunRequest request) {
            return run();
        }
    }

    public static final class UpgradeWorkflowImpl extends ClusterRunWorkflow implements UpgradeWorkflow {

        @WorkflowInit
        public UpgradeWorkflowImpl(RunRequest request) {
            super(RunKind.UPGRADE, request);
        }

        @Override
        public RunStatus upgrade(RunRequest request) {
            return run();
        }
    }

    public static final class ReconcileWorkflowImpl extends ClusterRunWorkflow implements ReconcileWorkflow {
        @WorkflowInit
        public ReconcileWorkflowImpl(RunRequest request) {
            super(RunKind.RECONCILE, request);
        }

        @Override
        public RunStatus reconcile(RunRequest request) {
            return run();
        }
    }

    public static final class ResetWorkflowImpl extends ClusterRunWorkflow implements ResetWorkflow {
        @WorkflowInit
        public ResetWorkflowImpl(RunRequest request) {
            super(RunKind.RESET, request);
        }

        @Override
        public RunStatus reset(RunRequest request) {
            return run();
        }
    }

    public static final class ApplyWorkflowImpl extends ClusterRunWorkflow implements ApplyWorkflow {
        @WorkflowInit
        public ApplyWorkflowImpl(RunRequest request) {
            super(RunKind.APPLY, request);
        }

        @Override
        public RunStatus apply(RunRequest request) {
            return run();
        }
    }

    public static final class AdoptWorkflowImpl extends ClusterRunWorkflow implements AdoptWorkflow {
        @WorkflowInit
        public AdoptWorkflowImpl(RunRequest request) {
            super(RunKind.ADOPT, request);
        }

        @Override
        public RunStatus adopt(RunRequest request) {
            return run();
        }
    }

    public static final class RestoreWorkflowImpl extends ClusterRunWorkflow implements RestoreWorkflow {
        @WorkflowInit
        public RestoreWorkflowImpl(RunRequest request) {
            super(RunKind.RESTORE, request);
        }

        @Override
        public RunStatus restore(RunRequest request) {
            return run();
        }
    }

    public static final class RecoverWorkflowImpl extends ClusterRunWorkflow implements RecoverWorkflow {
        @WorkflowInit
        public RecoverWorkflowImpl(RunRequest request) {
            super(RunKind.RECOVER, request);
        }

        @Override
        public RunStatus recover(RunRequest request) {
            return run();
        }
    }

    public static final class RenewWorkflowImpl extends ClusterRunWorkflow implements RenewWorkflow {
        @WorkflowInit
        public RenewWorkflowImpl(RunRequest request) {
            super(RunKind.RENEW, request);
        }

        @Override
        public RunStatus renew(RunRequest request) {
            return run();
        }
    }

    public static final class RotateWorkflowImpl extends ClusterRunWorkflow implements RotateWorkflow {
        @WorkflowInit
        public RotateWorkflowImpl(RunRequest request) {
            super(RunKind.ROTATE, request);
        }

        @Override
        public RunStatus rotate(RunRequest request) {
            return run();
        }
    }

    public static final class PatchWorkflowImpl extends ClusterRunWorkflow implements PatchWorkflow {
        @WorkflowInit
        public PatchWorkflowImpl(RunRequest request) {
            super(RunKind.PATCH, request);
        }

        @Override
        public RunStatus patch(RunRequest request) {
            return run();
        }
    }

    public static final class RebootWorkflowImpl extends ClusterRunWorkflow implements RebootWorkflow {
        @WorkflowInit
        public RebootWorkflowImpl(RunRequest request) {
            super(RunKind.REBOOT, request);
        }

        @Override
        public RunStatus reboot(RunRequest request) {
            return run();
        }
    }
}
