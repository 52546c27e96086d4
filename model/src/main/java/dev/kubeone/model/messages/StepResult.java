package dev.kubeone.model.messages;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * Result of every step's activity.
 *
 * @param changed whether anything was changed; false means it was already right
 * @param message what was done, in a few words
 * @param hostMs time that the commands on the host took, in milliseconds
 * @param warnings for the run's closing summary; results of older versions have none
 */
public record StepResult(
        boolean changed,
        String message,
        long hostMs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {
    public StepResult {
        warnings = warnings == null ? List.of() : List.copyOf(warnings);
    }

    public StepResult(boolean changed, String message, long hostMs) {
        this(changed, message, hostMs, List.of());
    }
}
