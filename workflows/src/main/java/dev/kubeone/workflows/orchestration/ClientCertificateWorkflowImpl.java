package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.access.ClientCertificateAnswer;
import dev.kubeone.model.access.ClientCertificateRequest;
import dev.kubeone.workflows.contract.ClientCertificateWorkflow;
import io.temporal.workflow.Async;

/** Implements {@link ClientCertificateWorkflow}. */
public final class ClientCertificateWorkflowImpl implements ClientCertificateWorkflow {
    @Override
    public ClientCertificateAnswer issue(ClientCertificateRequest request) {
        return AccessCall.result(
                "sign a client certificate", access -> Async.function(access::signClientCertificate, request));
    }
}
