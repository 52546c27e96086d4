package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.HostKeysAnswer;
import dev.kubeone.model.messages.HostKeysRequest;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.HostKeyActivities;
import dev.kubeone.workflows.contract.HostKeysWorkflow;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Workflow;

/** Implements {@link HostKeysWorkflow}. Activity failures are encoded with {@link FailureCodec}. */
public final class HostKeysWorkflowImpl implements HostKeysWorkflow {

    @Override
    public HostKeysAnswer hostKeys(HostKeysRequest request) {
        var summary = request.confirmed().isEmpty() ? "hosts: read new keys" : "hosts: record confirmed keys";
        try {
            return Workflow.newActivityStub(HostKeyActivities.class, StepOptions.hostKeys(summary))
                    .hostKeys(request);
        } catch (ActivityFailure failed) {
            throw FailureCodec.encode(StepFailure.read(failed, "check host keys", ""), failed);
        }
    }
}
