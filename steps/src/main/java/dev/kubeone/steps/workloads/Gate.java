package dev.kubeone.steps.workloads;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Waits for a gate of the manifest. When its time is over the run parks; it never goes on by itself.
 *
 * @param name as the manifest calls it
 */
record Gate(String name, long limitSeconds) {

    void await(StepContext context, String next, Supplier<Optional<String>> obstacle) {
        try {
            context.progress().await("gate " + name, Duration.ofSeconds(limitSeconds), obstacle);
        } catch (OperatorException e) {
            if (e.failure().kind() == FailureKind.WAITING_FOR_DECISION
                    || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            throw shut(e.failure().why(), next);
        }
    }

    /** Nothing but a person's decision opens it now. */
    OperatorException shut(String why, String next) {
        return new OperatorException(
                FailureKind.WAITING_FOR_DECISION,
                "wait for gate " + name,
                "",
                "gate " + name + ": " + why,
                next + ", then retry; or skip the step");
    }
}
