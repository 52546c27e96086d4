package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.pki.CertificateList;
import dev.kubeone.model.pki.CertificatesRequest;
import dev.kubeone.workflows.contract.CertificatesWorkflow;
import io.temporal.workflow.Async;

/** Implements {@link CertificatesWorkflow}. */
public final class CertificatesWorkflowImpl implements CertificatesWorkflow {
    @Override
    public CertificateList list(CertificatesRequest request) {
        return AccessCall.result("list the certificates", access -> Async.function(access::listCertificates, request));
    }
}
