package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.RehearsalRequest;
import dev.kubeone.model.rehearsal.Rehearsal;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Rehearses a run against simulated hosts. It may observe real hosts, but does not lock or change the cluster. */
@WorkflowInterface
public interface RehearseWorkflow {
    @WorkflowMethod
    Rehearsal rehearse(RehearsalRequest request);
}
