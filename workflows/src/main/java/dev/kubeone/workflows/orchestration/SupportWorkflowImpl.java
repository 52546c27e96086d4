package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.support.SupportAnswer;
import dev.kubeone.model.support.SupportRequest;
import dev.kubeone.workflows.contract.SupportActivities;
import dev.kubeone.workflows.contract.SupportWorkflow;
import io.temporal.workflow.Async;

/** Implements {@link SupportWorkflow}. */
public final class SupportWorkflowImpl implements SupportWorkflow {
    @Override
    public SupportAnswer collect(SupportRequest request) {
        return AccessCall.result(
                SupportActivities.class, "collect logs", support -> Async.function(support::collectLogs, request));
    }
}
