package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.PatchWorkflow;
import io.temporal.workflow.WorkflowInit;

/** Implements {@link PatchWorkflow}. */
public final class PatchWorkflowImpl extends ClusterRunWorkflow implements PatchWorkflow {
    @WorkflowInit
    public PatchWorkflowImpl(RunRequest request) {
        super(RunKind.PATCH, request);
    }

    @Override
    public RunStatus patch(RunRequest request) {
        return run();
    }
}
