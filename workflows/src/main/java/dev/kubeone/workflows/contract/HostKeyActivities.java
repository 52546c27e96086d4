package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.HostKeysAnswer;
import dev.kubeone.model.messages.HostKeysRequest;
import io.temporal.activity.ActivityInterface;

/** The activity of {@link QueryContracts.HostKeysWorkflow}. It is idempotent and logs in only to known bastions. */
@ActivityInterface
public interface HostKeyActivities {

    HostKeysAnswer hostKeys(HostKeysRequest request);
}
