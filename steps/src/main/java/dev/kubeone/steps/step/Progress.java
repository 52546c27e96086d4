package dev.kubeone.steps.step;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports a step's progress and heartbeats. Any call may throw to abort the attempt if the run was canceled or another
 * attempt has taken over.
 */
public interface Progress {

    /** How long a step watches an object before it reports progress and checks everything else again. */
    Duration WATCH = Duration.ofSeconds(3);

    /** @param line a redacted line of output, or null for a heartbeat only */
    void line(@Nullable String line);

    /** Describes where an operator can read the output. */
    default String log() {
        return "the run's log";
    }

    /** Returns the time source for waits. */
    default StepTime time() {
        return StepTime.REAL;
    }

    /**
     * Polls until a condition is met.
     *
     * @param what the condition for display, such as "node cp-1 to become Ready"
     * @param limit the timeout
     * @param obstacle returns why the condition is not met, or empty; retryable failures count as not met
     * @throws OperatorException of kind RUNTIME with the last reason, on timeout
     */
    default void await(String what, Duration limit, Supplier<Optional<String>> obstacle) {
        var deadline = time().nanos() + limit.toNanos();
        var reported = "";
        for (var last = probe(obstacle); last.isPresent(); last = probe(obstacle)) {
            if (time().nanos() > deadline) {
                throw FailureKind.RUNTIME.error(
                        "wait for " + what,
                        "",
                        last.get() + " after " + limit.toSeconds() + " s",
                        "fix the cause, then retry");
            }
            var text = "waiting for " + what + ": " + last.get();
            line(text.equals(reported) ? null : text);
            reported = text;
            pause(time());
        }
    }

    /** Returns the obstacle, or the cause of a retryable failure to check for it. */
    static Optional<String> probe(Supplier<Optional<String>> obstacle) {
        try {
            return obstacle.get();
        } catch (OperatorException e) {
            if (!e.failure().kind().retryable()) {
                throw e;
            }
            return Optional.of(e.failure().why());
        }
    }

    private static void pause(StepTime time) {
        time.pause(time.pollInterval());
        if (Thread.currentThread().isInterrupted()) {
            throw FailureKind.RUNTIME.error("wait", "", "the worker is shutting down", "");
        }
    }
}
