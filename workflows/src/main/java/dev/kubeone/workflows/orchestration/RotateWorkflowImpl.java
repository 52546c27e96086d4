package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.RotateWorkflow;
import io.temporal.workflow.WorkflowInit;

/** Implements {@link RotateWorkflow}. */
public final class RotateWorkflowImpl extends ClusterRunWorkflow implements RotateWorkflow {
    @WorkflowInit
    public RotateWorkflowImpl(RunRequest request) {
        super(RunKind.ROTATE, request);
    }

    @Override
    public RunStatus rotate(RunRequest request) {
        return run();
    }
}
