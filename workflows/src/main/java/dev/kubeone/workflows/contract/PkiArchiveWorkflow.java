package dev.kubeone.workflows.contract;

import dev.kubeone.model.access.PkiArchiveAnswer;
import dev.kubeone.model.access.PkiArchiveRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Fetches a cluster's CAs and keys for one client. */
@WorkflowInterface
public interface PkiArchiveWorkflow {
    @WorkflowMethod
    PkiArchiveAnswer archive(PkiArchiveRequest request);
}
