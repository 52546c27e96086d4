package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.access.PkiArchiveAnswer;
import dev.kubeone.model.access.PkiArchiveRequest;
import dev.kubeone.workflows.contract.PkiArchiveWorkflow;
import io.temporal.workflow.Async;

/** Implements {@link PkiArchiveWorkflow}. */
public final class PkiArchiveWorkflowImpl implements PkiArchiveWorkflow {
    @Override
    public PkiArchiveAnswer archive(PkiArchiveRequest request) {
        return AccessCall.result("read the CAs and keys", access -> Async.function(access::readPkiArchive, request));
    }
}
