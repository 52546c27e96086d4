package dev.kubeone.model.messages;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.run.StepState;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a started or decided step that is carried across continue-as-new. Timestamps are in epoch milliseconds.
 *
 * @param startedAtMs when the step first started, or 0
 * @param sinceMs when the step entered its current state
 * @param hostMs the duration of commands on the host, in milliseconds
 * @param failure why the step is parked, or null
 * @param quarantined whether the step is skipped because its host is quarantined
 * @param forcedBy the user who forced the step, or ""
 * @param warnings warnings from the step's result
 */
@RecordBuilder
public record CarriedStep(
        String id,
        StepState state,
        long startedAtMs,
        long sinceMs,
        long endedAtMs,
        long hostMs,
        String message,
        @Nullable Failure failure,
        boolean quarantined,
        String forcedBy,
        List<String> warnings) {
    public CarriedStep {
        warnings = List.copyOf(warnings);
    }
}
