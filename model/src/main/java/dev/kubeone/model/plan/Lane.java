package dev.kubeone.model.plan;

import java.util.List;

/**
 * A list of steps that run sequentially.
 *
 * @param title a host's display name or a description of the lane
 */
public record Lane(String title, List<PlannedStep> steps) {
    public Lane {
        steps = List.copyOf(steps);
    }

    /** The host that this lane operates on, used to assign the lane to a batch. */
    String host() {
        return steps.stream()
                .map(PlannedStep::subject)
                .filter(Subject::host)
                .map(Subject::name)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("lane " + title + " has no host"));
    }
}
