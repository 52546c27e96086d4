package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.tracking.LookupAnswer;
import dev.kubeone.model.tracking.LookupRequest;
import dev.kubeone.workflows.contract.LookupWorkflow;
import dev.kubeone.workflows.contract.RecordActivities;
import io.temporal.workflow.Async;

/** Implements {@link LookupWorkflow}. */
public final class LookupWorkflowImpl implements LookupWorkflow {
    @Override
    public LookupAnswer lookUp(LookupRequest request) {
        return AccessCall.result(
                RecordActivities.class, "find the cluster", records -> Async.function(records::lookUpCluster, request));
    }
}
