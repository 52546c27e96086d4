package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.run.RunStatus;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Takes ownership of a running cluster that KubeOne or kubeadm created. */
@WorkflowInterface
public interface AdoptWorkflow extends ClusterRun {

    /** Returns the run's last status, as {@link InstallWorkflow#install} does. */
    @WorkflowMethod
    RunStatus adopt(RunRequest request);
}
