package dev.kubeone.workflows.contract;

import dev.kubeone.model.support.SupportAnswer;
import dev.kubeone.model.support.SupportRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Fetches one part of a support bundle for one client. */
@WorkflowInterface
public interface SupportWorkflow {
    @WorkflowMethod
    SupportAnswer collect(SupportRequest request);
}
