package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.ResetWorkflow;
import io.temporal.workflow.WorkflowInit;

/** Implements {@link ResetWorkflow}. */
public final class ResetWorkflowImpl extends ClusterRunWorkflow implements ResetWorkflow {
    @WorkflowInit
    public ResetWorkflowImpl(RunRequest request) {
        super(RunKind.RESET, request);
    }

    @Override
    public RunStatus reset(RunRequest request) {
        return run();
    }
}
