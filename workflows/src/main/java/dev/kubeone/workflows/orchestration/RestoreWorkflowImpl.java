package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.RestoreWorkflow;
import io.temporal.workflow.WorkflowInit;

/** Implements {@link RestoreWorkflow}. */
public final class RestoreWorkflowImpl extends ClusterRunWorkflow implements RestoreWorkflow {
    @WorkflowInit
    public RestoreWorkflowImpl(RunRequest request) {
        super(RunKind.RESTORE, request);
    }

    @Override
    public RunStatus restore(RunRequest request) {
        return run();
    }
}
