package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.HostKeysAnswer;
import dev.kubeone.model.messages.HostKeysRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Records the host keys that a user has confirmed, and returns those that are still unknown. */
@WorkflowInterface
public interface HostKeysWorkflow {

    @WorkflowMethod
    HostKeysAnswer hostKeys(HostKeysRequest request);
}
