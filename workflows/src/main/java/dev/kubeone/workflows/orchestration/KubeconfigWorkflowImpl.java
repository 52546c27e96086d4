package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.KubeconfigAnswer;
import dev.kubeone.model.messages.KubeconfigRequest;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.KubeconfigWorkflow;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Async;

/** Implements {@link KubeconfigWorkflow}. Activity failures are encoded with {@link FailureCodec}. */
public final class KubeconfigWorkflowImpl implements KubeconfigWorkflow {
    private static final String SUMMARY = "cluster: read and encrypt the kubeconfig for the client";

    @Override
    public KubeconfigAnswer kubeconfig(KubeconfigRequest request) {
        try {
            return HostObservations.begin(SUMMARY, look -> Async.function(look::readKubeconfig, request))
                    .get();
        } catch (ActivityFailure failed) {
            throw FailureCodec.encode(StepFailure.read(failed, "read the kubeconfig", ""), failed);
        }
    }
}
