package dev.kubeone.model.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Computes the critical path through a plan. Stages run sequentially, as do the steps in a lane. A step may also depend
 * on a step in an earlier lane, but not in a later one.
 */
public final class CriticalPath {
    private final ToLongFunction<PlannedStep> length;
    private final Map<String, Long> ends = new HashMap<>();

    private CriticalPath(ToLongFunction<PlannedStep> length) {
        this.length = length;
    }

    /** @param length the duration of a step, in the unit to use for the result */
    public static long of(List<Stage> stages, ToLongFunction<PlannedStep> length) {
        var path = new CriticalPath(length);
        var end = 0L;
        for (var stage : stages) {
            end = path.end(stage, end);
        }
        return end;
    }

    private long end(Stage stage, long begin) {
        return stage.lanes().stream().mapToLong(lane -> end(lane, begin)).max().orElse(begin);
    }

    private long end(Lane lane, long begin) {
        var at = begin;
        for (var step : lane.steps()) {
            at = Math.max(at, lastOf(step.after())) + length.applyAsLong(step);
            ends.put(step.id(), at);
        }
        return at;
    }

    private long lastOf(List<String> steps) {
        return steps.stream().mapToLong(id -> ends.getOrDefault(id, 0L)).max().orElse(0);
    }
}
