package dev.kubeone.model.messages;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The result of every step activity.
 *
 * @param changed false if the target was already up to date
 * @param message a short description of what was done
 * @param hostMs the duration of commands on the host, in milliseconds
 * @param warnings for the run's closing summary
 */
public record StepResult(
        boolean changed,
        String message,
        long hostMs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {
    public StepResult {
        warnings = List.copyOf(warnings);
    }

    public StepResult(boolean changed, String message, long hostMs) {
        this(changed, message, hostMs, List.of());
    }
}
