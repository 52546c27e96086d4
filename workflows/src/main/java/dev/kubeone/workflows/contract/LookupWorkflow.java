package dev.kubeone.workflows.contract;

import dev.kubeone.model.tracking.LookupAnswer;
import dev.kubeone.model.tracking.LookupRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Resolves the name of a cluster for a client. It contacts no host. */
@WorkflowInterface
public interface LookupWorkflow {
    @WorkflowMethod
    LookupAnswer lookUp(LookupRequest request);
}
