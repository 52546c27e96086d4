package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.RebootWorkflow;
import io.temporal.workflow.WorkflowInit;

/** Implements {@link RebootWorkflow}. */
public final class RebootWorkflowImpl extends ClusterRunWorkflow implements RebootWorkflow {
    @WorkflowInit
    public RebootWorkflowImpl(RunRequest request) {
        super(RunKind.REBOOT, request);
    }

    @Override
    public RunStatus reboot(RunRequest request) {
        return run();
    }
}
