package dev.kubeone.model.fleet;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.Decision;
import dev.kubeone.model.run.RunState;
import java.util.List;

/**
 * The progress of a rollout, as the response to its query and as its result.
 *
 * @param waitingFor what it is waiting for, or ""
 * @param planHash identifies the plans of all clusters; "" until all are planned
 * @param awaitedWave the wave that awaits approval, or ""
 */
public record RolloutStatus(
        String fleet,
        RunKind kind,
        RunState state,
        String waitingFor,
        String planHash,
        String awaitedWave,
        List<Wave<ClusterProgress>> waves,
        List<Decision> decisions) {
    public RolloutStatus {
        waves = List.copyOf(waves);
        decisions = List.copyOf(decisions);
    }

    public List<ClusterProgress> clusters() {
        return waves.stream().flatMap(wave -> wave.clusters().stream()).toList();
    }
}
