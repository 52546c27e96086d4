package dev.kubeone.client.text;

import dev.kubeone.model.plan.CriticalPath;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.run.StepStatus;
import dev.kubeone.model.run.StepTimes;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the duration of a run from the cluster's earlier runs. It uses the median duration of each step on hosts of
 * the same role, summed along the critical path. Time spent waiting for an operator is excluded.
 */
public final class Forecast {
    /** The maximum percentage of remaining steps with an unknown duration. Above it, no estimate is given. */
    private static final int UNKNOWN = 10;

    /** A step that exceeds its usual duration by this factor is waiting or retrying, so its end cannot be estimated. */
    private static final int LATE = 2;

    private static final String SOURCE = ", based on this cluster's earlier runs";

    private final StepTimes usual;

    private Forecast(StepTimes usual) {
        this.usual = usual;
    }

    /** @param earlier finished runs of the cluster, of any kind */
    public static Forecast by(Collection<RunStatus> earlier) {
        return new Forecast(StepTimes.of(earlier));
    }

    /** Returns the typical duration of each step. */
    public StepTimes usual() {
        return usual;
    }

    /** Returns the estimate for a whole plan as text, or empty if there is not enough data. */
    public Optional<String> whole(Plan plan) {
        var millis = left(plan, Map.of(), 0);
        return millis.isEmpty()
                ? Optional.empty()
                : Optional.of("about " + Durations.rough(millis.getAsLong()) + SOURCE);
    }

    /**
     * Returns the remaining time in milliseconds, or empty if there is not enough data or the run is not progressing.
     */
    public OptionalLong left(Plan plan, RunStatus status, long nowMs) {
        var moves = status.state() == RunState.RUNNING || status.state() == RunState.NEEDS_ATTENTION;
        var steps = status.steps().stream()
                .collect(Collectors.toMap(StepStatus::id, Function.identity(), (first, second) -> second));
        return moves ? left(plan, steps, nowMs) : OptionalLong.empty();
    }

    /** Formats the remaining time: "about 2 m left, based on this cluster's earlier runs". */
    public static String leftText(long millis) {
        return "about " + Durations.rough(millis) + " left" + SOURCE;
    }

    private OptionalLong left(Plan plan, Map<String, StepStatus> steps, long nowMs) {
        var open = plan.steps().filter(step -> !over(steps.get(step.id()))).toList();
        var unknown = open.stream().filter(step -> usual(step).isEmpty()).count();
        if (open.isEmpty()
                || unknown * 100 > (long) open.size() * UNKNOWN
                || open.stream().anyMatch(step -> late(step, steps.get(step.id()), nowMs))) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(CriticalPath.of(plan.stages(), step -> left(step, steps.get(step.id()), nowMs)));
    }

    private long left(PlannedStep step, @Nullable StepStatus seen, long nowMs) {
        if (over(seen)) {
            return 0;
        }
        var takes = usual(step).orElse(0);
        return seen != null && seen.state() == StepState.RUNNING
                ? Math.max(0, takes - (nowMs - seen.startedAtMs()))
                : takes;
    }

    private boolean late(PlannedStep step, @Nullable StepStatus seen, long nowMs) {
        return seen != null
                && seen.state() == StepState.RUNNING
                && nowMs - seen.startedAtMs() > LATE * usual(step).orElse(Long.MAX_VALUE / LATE);
    }

    private OptionalLong usual(PlannedStep step) {
        return usual.of(step.name(), step.subject());
    }

    private static boolean over(@Nullable StepStatus seen) {
        return seen != null && seen.state().over();
    }
}
