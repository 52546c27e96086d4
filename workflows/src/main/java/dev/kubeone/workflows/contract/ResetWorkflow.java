package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.run.RunStatus;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Removes a cluster from its hosts and restores their previous state, or completes a partial reset. */
@WorkflowInterface
public interface ResetWorkflow extends ClusterRun {

    /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
    @WorkflowMethod
    RunStatus reset(RunRequest request);
}
