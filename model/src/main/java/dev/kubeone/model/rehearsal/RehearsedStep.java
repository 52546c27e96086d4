package dev.kubeone.model.rehearsal;

import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.run.StepState;

/**
 * The result of a step in a rehearsal.
 *
 * @param startedAtMs when it first started, in epoch milliseconds, or 0
 * @param endedAtMs when it finished, or 0
 * @param message a short description of the result
 */
public record RehearsedStep(
        String id,
        String host,
        String title,
        StepState state,
        long startedAtMs,
        long endedAtMs,
        String message,
        StepKind kind) {}
