package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.fleet.ClusterProgress.State;
import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.model.fleet.Wave;
import dev.kubeone.model.run.RunState;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The state of a rollout, and what follows from it. */
final class FleetRecord {
    private static final int NAMED = 5;
    private static final int HASH_LENGTH = 12;

    private final FleetRequest request;
    private final List<Wave<FleetMember>> waves;
    private final DecisionLog decisions = new DecisionLog();
    private final FleetSurveys surveys = new FleetSurveys();
    private Wave<FleetMember> current;
    private RunState phase = RunState.PLANNING;
    private String awaitedWave = "";
    private long soakEndsAtMs;

    FleetRecord(FleetRequest request, int plansAtOnce) {
        this.request = request;
        var approvedUpdates = new TreeSet<String>();
        this.waves = request.waves().stream()
                .map(wave -> wave.map(cluster ->
                        new FleetMember(request, cluster, Duration.ofSeconds(wave.soakSeconds()), approvedUpdates)))
                .toList();
        this.current = new Wave<>("", plansAtOnce, 0, "0", false, members());
    }

    FleetRequest request() {
        return request;
    }

    List<Wave<FleetMember>> waves() {
        return waves;
    }

    List<FleetMember> members() {
        return waves.stream().flatMap(wave -> wave.clusters().stream()).toList();
    }

    DecisionLog decisions() {
        return decisions;
    }

    FleetSurveys surveys() {
        return surveys;
    }

    /** The wave that is being rolled out. Before the first, it is a wave of all clusters. */
    Wave<FleetMember> current() {
        return current;
    }

    List<FleetMember> where(Predicate<FleetMember> condition) {
        return current.clusters().stream().filter(condition).toList();
    }

    RunState phase() {
        return phase;
    }

    void enter(RunState next) {
        phase = next;
        awaitedWave = "";
    }

    /** @param wave "" for the plans */
    void awaitApprovalOf(String wave) {
        phase = RunState.AWAITING_APPROVAL;
        awaitedWave = wave;
    }

    String awaitedWave() {
        return awaitedWave;
    }

    void begin(Wave<FleetMember> wave) {
        current = wave;
        soakEndsAtMs = 0;
        enter(RunState.RUNNING);
    }

    /** Returns when the soak time of the current wave ends, or 0. */
    long soakEndsAtMs() {
        return soakEndsAtMs;
    }

    /** @param ms 0 while the wave has clusters to change */
    void soakUntil(long ms) {
        soakEndsAtMs = ms;
    }

    List<FleetMember> failing() {
        return where(member -> member.state().failing());
    }

    /** Whether a failure keeps clusters from starting. */
    boolean halted() {
        return surveys.refusal().isPresent() || failing().size() > current.toleratedFailures();
    }

    boolean mayStart() {
        return !halted() && !decisions.paused() && !decisions.cancelRequested();
    }

    String planHash() {
        if (phase == RunState.PLANNING) {
            return "";
        }
        var plans = members().stream()
                .map(FleetMember::progress)
                .map(each -> each.plan() == null ? "" : each.plan().hash());
        return Sha256.hex(plans.collect(Collectors.joining("\n"))).substring(0, HASH_LENGTH);
    }

    RunState state() {
        if (phase.over()) {
            return phase;
        }
        if (decisions.cancelRequested()) {
            return RunState.CANCELLING;
        }
        if (decisions.paused()) {
            return RunState.PAUSED;
        }
        var stillPlanning = phase == RunState.PLANNING
                && !where(member -> member.state() == State.PLANNING).isEmpty();
        return !stillPlanning && (halted() || !attended().isEmpty()) ? RunState.NEEDS_ATTENTION : phase;
    }

    private List<FleetMember> attended() {
        return where(FleetMember::runAwaitsOperator);
    }

    String waitingFor() {
        return switch (state()) {
            case AWAITING_APPROVAL ->
                awaitedWave.isEmpty() ? "approval of the plans" : "approval of wave " + awaitedWave;
            case PAUSED ->
                "resume"
                        + decisions
                                .last("pause")
                                .map(pause -> " (paused by " + pause.who() + ")")
                                .orElse("");
            case CANCELLING -> "the open runs to finish: " + names(where(FleetMember::hasOpenRun));
            case NEEDS_ATTENTION ->
                surveys.refusal()
                        .map(why -> "a retry, because " + why.why())
                        .orElseGet(() -> halted()
                                ? names(failing()) + " to recover, or to be retried or skipped"
                                : "a decision on the run of " + names(attended()));
            case PLANNING -> "the plans";
            case RUNNING ->
                soakEndsAtMs == 0
                        ? "wave " + current.name()
                        : "wave " + current.name() + " to soak until " + Markdown.time(soakEndsAtMs);
            default -> "";
        };
    }

    static String names(List<FleetMember> members) {
        var names = members.stream().limit(NAMED).map(FleetMember::name).collect(Collectors.joining(", "));
        return members.size() > NAMED ? names + " and " + (members.size() - NAMED) + " more" : names;
    }

    RolloutStatus status() {
        return new RolloutStatus(
                request.name(),
                request.kind(),
                state(),
                waitingFor(),
                planHash(),
                awaitedWave,
                waves.stream().map(wave -> wave.map(FleetMember::progress)).toList(),
                decisions.all());
    }
}
