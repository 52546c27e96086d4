package dev.kubeone.model.fleet;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.Decision;
import dev.kubeone.model.run.RunState;
import java.util.List;
import java.util.stream.Stream;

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

    /** A cancelled rollout waits for its open runs, so it needs an operator as long as one of them does. */
    public boolean needsOperator() {
        return state.waitsForPerson()
                || (state == RunState.CANCELLING && !awaitedRuns().isEmpty());
    }

    /** Returns the commands with which an operator can proceed. */
    public List<String> commands() {
        var commands = switch (state) {
            case AWAITING_APPROVAL -> List.of("fleet approve " + fleet, "fleet cancel " + fleet);
            case PAUSED -> List.of("fleet resume " + fleet);
            case NEEDS_ATTENTION ->
                List.of(
                        "fleet watch " + fleet,
                        "fleet retry " + fleet,
                        "fleet skip " + fleet + " CLUSTER",
                        "fleet cancel " + fleet);
            case CANCELLING ->
                awaitedRuns().stream()
                        .flatMap(run -> Stream.of("status " + run, "cancel " + run))
                        .toList();
            case CANCELLED -> List.of("fleet " + kind.verb() + " -f FILE");
            default -> List.<String>of();
        };
        return commands.stream().map(command -> "kubeone-client " + command).toList();
    }

    private List<String> awaitedRuns() {
        return clusters().stream()
                .filter(ClusterProgress::runAwaitsOperator)
                .map(ClusterProgress::cluster)
                .toList();
    }
}
