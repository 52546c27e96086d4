package dev.kubeone.workflows.contract;

import dev.kubeone.model.access.ClientCertificateAnswer;
import dev.kubeone.model.access.ClientCertificateRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Issues a client certificate. Its history records who requested which identity. */
@WorkflowInterface
public interface ClientCertificateWorkflow {
    @WorkflowMethod
    ClientCertificateAnswer issue(ClientCertificateRequest request);
}
