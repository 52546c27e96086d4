package dev.kubeone.workflows.contract;

import dev.kubeone.model.pki.CertificateList;
import dev.kubeone.model.pki.CertificatesRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Lists the certificates on a cluster's hosts without locking the cluster. */
@WorkflowInterface
public interface CertificatesWorkflow {
    @WorkflowMethod
    CertificateList list(CertificatesRequest request);
}
