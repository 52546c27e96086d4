package dev.kubeone.model.messages;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.run.StepState;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a step stood that had been begun, or decided about, when its run went on in a new history.
 *
 * @param startedAtMs when it was first started, epoch milliseconds, or 0; as the other times
 * @param sinceMs since when it is in its state
 * @param hostMs time that commands on the host took, in milliseconds
 * @param failure why it is parked, else null
 * @param quarantined whether it is skipped because the run goes on without its host
 * @param forcedBy who forced it, or ""
 * @param warnings of its result; runs of older versions have none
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
        warnings = warnings == null ? List.of() : List.copyOf(warnings);
    }
}
