package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.run.RunStatus;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Checks a running cluster for drift from its manifest, and repairs the requested kinds of drift. */
@WorkflowInterface
public interface ReconcileWorkflow extends ClusterRun {

    /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
    @WorkflowMethod
    RunStatus reconcile(RunRequest request);
}
