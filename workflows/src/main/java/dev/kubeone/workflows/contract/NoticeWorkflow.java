package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.RunNotice;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Sends one notification without blocking the run. Fails if the receiver does not accept it. */
@WorkflowInterface
public interface NoticeWorkflow {
    @WorkflowMethod
    void tell(RunNotice notice);
}
