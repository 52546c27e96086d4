package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.WorkerFacts;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Fetches the worker's public key, which clients use to encrypt secrets. */
@WorkflowInterface
public interface WorkerKeyWorkflow {
    @WorkflowMethod
    WorkerFacts workerKey();
}
