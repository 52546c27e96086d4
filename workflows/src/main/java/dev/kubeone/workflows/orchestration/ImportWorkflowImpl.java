package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.imports.ImportAnswer;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.workflows.contract.ImportWorkflow;
import io.temporal.workflow.Async;

/** Implements {@link ImportWorkflow}. */
public final class ImportWorkflowImpl implements ImportWorkflow {
    @Override
    public ImportAnswer read(ImportRequest request) {
        return AccessCall.result("read the settings", access -> Async.function(access::importCluster, request));
    }
}
