package dev.kubeone.model.messages;

import dev.kubeone.model.plan.DriftKind;
import java.util.List;

/**
 * Requests that the cluster's schedule be updated with the manifest of the run that just succeeded.
 *
 * @param remainingDrift the kinds of drift that the run reported and did not fix
 */
public record ScheduleUpdateRequest(List<DriftKind> remainingDrift) {
    public ScheduleUpdateRequest {
        remainingDrift = List.copyOf(remainingDrift);
    }
}
