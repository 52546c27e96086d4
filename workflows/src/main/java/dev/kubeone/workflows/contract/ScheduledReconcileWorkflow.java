package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.ScheduledRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/**
 * One firing of a schedule. The server assigns each firing a unique workflow ID. The firing starts the reconcile run
 * under the cluster's workflow ID, so that it cannot overlap another run, and waits for it.
 */
@WorkflowInterface
public interface ScheduledReconcileWorkflow {

    /** Returns the outcome in one sentence. A cluster that is locked by another run is not a failure. */
    @WorkflowMethod
    String fire(ScheduledRequest request);
}
