package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.messages.MachinesRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Lists a cluster's MachineDeployments and optionally changes one. The requester is recorded. */
@WorkflowInterface
public interface MachinesWorkflow {
    @WorkflowMethod
    MachinesAnswer machines(MachinesRequest request);
}
