package dev.kubeone.model.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.Subject;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of one step in a run.
 *
 * @param startedAtMs when it first started, in epoch milliseconds, or 0
 * @param endedAtMs when it finished, or 0
 * @param hostMs the duration of commands on the host in the successful attempt, in milliseconds
 * @param message a short result, the reason that the step is parked, or what it is waiting for
 * @param failure the last failure of a parked step, or null
 * @param warnings warnings from a successful step, for the closing summary
 */
@RecordBuilder
public record StepStatus(
        String id,
        String name,
        String host,
        String title,
        StepState state,
        long startedAtMs,
        long endedAtMs,
        long hostMs,
        String message,
        boolean skippable,
        @Nullable Failure failure,
        StepKind kind,
        Subject subject,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {

    /** How the message of a step starts that was skipped together with its host. */
    public static final String QUARANTINED = "quarantined: ";

    public StepStatus {
        warnings = List.copyOf(warnings);
    }

    /** Returns a copy with a different message. */
    public StepStatus saying(String other) {
        return toBuilder().message(other).build();
    }

    public StepStatusBuilder toBuilder() {
        return StepStatusBuilder.builder(this);
    }
}
