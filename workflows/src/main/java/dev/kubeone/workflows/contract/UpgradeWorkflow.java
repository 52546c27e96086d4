package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.run.RunStatus;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Upgrades a cluster to the version in its manifest. */
@WorkflowInterface
public interface UpgradeWorkflow extends ClusterRun {

    /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
    @WorkflowMethod
    RunStatus upgrade(RunRequest request);
}
