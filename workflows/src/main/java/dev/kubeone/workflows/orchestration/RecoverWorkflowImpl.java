package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.RecoverWorkflow;
import io.temporal.workflow.WorkflowInit;

/** Implements {@link RecoverWorkflow}. */
public final class RecoverWorkflowImpl extends ClusterRunWorkflow implements RecoverWorkflow {
    @WorkflowInit
    public RecoverWorkflowImpl(RunRequest request) {
        super(RunKind.RECOVER, request);
    }

    @Override
    public RunStatus recover(RunRequest request) {
        return run();
    }
}
