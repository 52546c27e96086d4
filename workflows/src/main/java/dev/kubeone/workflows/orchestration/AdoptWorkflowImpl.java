package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.AdoptWorkflow;
import io.temporal.workflow.WorkflowInit;

/** Implements {@link AdoptWorkflow}. */
public final class AdoptWorkflowImpl extends ClusterRunWorkflow implements AdoptWorkflow {
    @WorkflowInit
    public AdoptWorkflowImpl(RunRequest request) {
        super(RunKind.ADOPT, request);
    }

    @Override
    public RunStatus adopt(RunRequest request) {
        return run();
    }
}
