package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.ApplyWorkflow;
import io.temporal.workflow.WorkflowInit;

/** Implements {@link ApplyWorkflow}. */
public final class ApplyWorkflowImpl extends ClusterRunWorkflow implements ApplyWorkflow {
    @WorkflowInit
    public ApplyWorkflowImpl(RunRequest request) {
        super(RunKind.APPLY, request);
    }

    @Override
    public RunStatus apply(RunRequest request) {
        return run();
    }
}
