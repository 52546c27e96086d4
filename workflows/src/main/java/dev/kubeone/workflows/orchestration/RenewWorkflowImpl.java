package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.RenewWorkflow;
import io.temporal.workflow.WorkflowInit;

/** Implements {@link RenewWorkflow}. */
public final class RenewWorkflowImpl extends ClusterRunWorkflow implements RenewWorkflow {
    @WorkflowInit
    public RenewWorkflowImpl(RunRequest request) {
        super(RunKind.RENEW, request);
    }

    @Override
    public RunStatus renew(RunRequest request) {
        return run();
    }
}
