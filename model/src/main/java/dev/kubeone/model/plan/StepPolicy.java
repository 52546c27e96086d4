package dev.kubeone.model.plan;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * The timeout and retry policy of a step.
 *
 * @param timeoutSeconds the timeout for each attempt
 * @param attempts the number of attempts before the run waits for an operator, including attempts on an unreachable
 *     host
 * @param skippable whether an operator can skip the step
 * @param interruptible whether cancellation interrupts the step instead of waiting for it. Applies to steps that wait
 *     on an external condition and roll back their changes
 */
public record StepPolicy(
        int timeoutSeconds,
        int attempts,
        boolean skippable,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean interruptible) {
    public static final StepPolicy DEFAULT = new StepPolicy(600, 4, false, false);
}
