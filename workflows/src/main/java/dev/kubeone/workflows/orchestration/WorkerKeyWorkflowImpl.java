package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.workflows.contract.WorkerKeyWorkflow;
import io.temporal.workflow.Async;

/** Implements {@link WorkerKeyWorkflow}. */
public final class WorkerKeyWorkflowImpl implements WorkerKeyWorkflow {
    @Override
    public WorkerFacts workerKey() {
        return HostObservations.begin("worker: read the public key", look -> Async.function(look::observeWorker))
                .get();
    }
}
