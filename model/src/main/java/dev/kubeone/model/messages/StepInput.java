package dev.kubeone.model.messages;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.plan.PlannedStep;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The input of every step activity.
 *
 * @param runId combined with the step ID to form the job ID on the host, which is the same for every attempt
 * @param fence a fencing token that increases with each run; a host rejects work from a run older than the newest it
 *     has seen
 * @param target the host to operate on, or the first control plane host for cluster steps
 * @param controlPlanes control plane hosts that may have the cluster's credentials, leader first
 * @param leftOut display names of workers excluded from the run
 * @param files the contents that the step's inputs reference
 * @param source the inputs for rendering objects that the step identifies by digest; null for other steps
 * @param workers the worker nodes that a workload gate may diagnose; empty for other steps
 * @param lockEpoch that of the run's lock, or 0 if it has none
 */
@RecordBuilder
public record StepInput(
        String cluster,
        String runId,
        long fence,
        PlannedStep step,
        HostConfig target,
        List<HostConfig> controlPlanes,
        List<String> leftOut,
        NamedFiles files,
        @Nullable ObjectSource source,
        List<HostConfig> workers,
        long lockEpoch) {
    public StepInput {
        workers = List.copyOf(workers);
        leftOut = List.copyOf(leftOut);
    }

    public StepInputBuilder toBuilder() {
        return StepInputBuilder.builder(this);
    }
}
