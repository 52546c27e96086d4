package dev.kubeone.steps.workloads;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Waits for a gate from the manifest. On timeout, the run parks until an operator decides.
 *
 * @param name the gate's name in the manifest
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

    /** Returns a failure that requires an operator's decision. */
    OperatorException shut(String why, String next) {
        return FailureKind.WAITING_FOR_DECISION.error(
                "wait for gate " + name, "", "gate " + name + ": " + why, next + ", then retry; or skip the step");
    }
}
