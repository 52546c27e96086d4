package dev.kubeone.model.rehearsal;

import dev.kubeone.model.plan.Part;
import java.util.List;

/**
 * The result of a stage in a rehearsal.
 *
 * @param part the stage's role as a stopping point
 * @param startedAtMs when its first step started, in epoch milliseconds, or 0
 * @param endedAtMs when its last step finished, or 0
 * @param steps in start order
 */
public record RehearsedStage(
        String title, Part.Kind part, long startedAtMs, long endedAtMs, List<RehearsedStep> steps) {
    public RehearsedStage {
        steps = List.copyOf(steps);
    }
}
