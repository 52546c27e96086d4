package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.RunContracts.InstallWorkflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/**
 * The workflow interface of each kind of run, whose name is its workflow type. Each returns the run's final status. See {@link
 * RunEnd} for how a run that failed, was refused or was cancelled closes.
 */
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

    /** Installs a cluster on hosts, or completes a partial installation. */
    @WorkflowInterface
    public interface InstallWorkflow extends ClusterRun {

        @WorkflowMethod
        RunStatus install(RunRequest request);
    }

    /** Upgrades a cluster to the version in its manifest. */
    @WorkflowInterface
    public interface UpgradeWorkflow extends ClusterRun {

        /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
        @WorkflowMethod
        RunStatus upgrade(RunRequest request);
    }

    /** Checks a running cluster for drift from its manifest, and repairs the requested kinds of drift. */
    @WorkflowInterface
    public interface ReconcileWorkflow extends ClusterRun {

        /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
        @WorkflowMethod
        RunStatus reconcile(RunRequest request);
    }

    /** Removes a cluster from its hosts and restores their previous state, or completes a partial reset. */
    @WorkflowInterface
    public interface ResetWorkflow extends ClusterRun {

        /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
        @WorkflowMethod
        RunStatus reset(RunRequest request);
    }

    /** Brings a cluster to the state in its manifest by installing, upgrading or reconciling it as needed. */
    @WorkflowInterface
    public interface ApplyWorkflow extends ClusterRun {

        /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
        @WorkflowMethod
        RunStatus apply(RunRequest request);
    }

    /** Takes ownership of a running cluster that KubeOne or kubeadm created. */
    @WorkflowInterface
    public interface AdoptWorkflow extends ClusterRun {

        /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
        @WorkflowMethod
        RunStatus adopt(RunRequest request);
    }

    /** Restores a backup, in place or onto new hosts. */
    @WorkflowInterface
    public interface RestoreWorkflow extends ClusterRun {

        /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
        @WorkflowMethod
        RunStatus restore(RunRequest request);
    }

    /** Rebuilds etcd from one member after it has lost quorum. */
    @WorkflowInterface
    public interface RecoverWorkflow extends ClusterRun {

        /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
        @WorkflowMethod
        RunStatus recover(RunRequest request);
    }

    /** Renews the certificates of the control planes. */
    @WorkflowInterface
    public interface RenewWorkflow extends ClusterRun {

        /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
        @WorkflowMethod
        RunStatus renew(RunRequest request);
    }

    /** Runs phases of the rotation of a credential. */
    @WorkflowInterface
    public interface RotateWorkflow extends ClusterRun {

        /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
        @WorkflowMethod
        RunStatus rotate(RunRequest request);
    }

    /** Installs the available updates, and reboots the hosts that need it. */
    @WorkflowInterface
    public interface PatchWorkflow extends ClusterRun {

        /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
        @WorkflowMethod
        RunStatus patch(RunRequest request);
    }

    /** Reboots all hosts, or those that need it. */
    @WorkflowInterface
    public interface RebootWorkflow extends ClusterRun {

        /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
        @WorkflowMethod
        RunStatus reboot(RunRequest request);
    }
}
