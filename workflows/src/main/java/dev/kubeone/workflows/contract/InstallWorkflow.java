package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.run.RunStatus;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Installs a cluster on hosts, or completes a partial installation. */
@WorkflowInterface
public interface InstallWorkflow extends ClusterRun {

    /**
     * Returns the run's final status. See {@link RunEnd} for how a run that failed, was refused or was cancelled
     * closes. The final status is also available from {@link #status}.
     */
    @WorkflowMethod
    RunStatus install(RunRequest request);
}
