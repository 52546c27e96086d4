package dev.kubeone.model.messages;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.StepTimes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Requests a rehearsal of a run on simulated hosts.
 *
 * @param run the request that would start the real run
 * @param from the initial version of the simulated cluster, or "" to observe the real hosts instead
 * @param startsAtMs the simulated start time, in epoch milliseconds; 0 for now
 * @param held display names of workers whose drain is assumed to be blocked by a disruption budget
 * @param usual the median step durations for this cluster, from {@link StepTimes}; other steps use the simulation's
 *     defaults
 */
public record RehearsalRequest(
        RunKind kind, RunRequest run, String from, long startsAtMs, List<String> held, Map<String, Long> usual)
        implements ManifestRequest {
    public RehearsalRequest {
        held = List.copyOf(held);
        usual = Collections.unmodifiableMap(new TreeMap<>(usual));
    }

    public StepTimes times() {
        return new StepTimes(usual);
    }

    @Override
    public KubeOneCluster manifest() {
        return run.manifest();
    }
}
