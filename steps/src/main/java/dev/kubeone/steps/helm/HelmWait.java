package dev.kubeone.steps.helm;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.kubernetes.Releases;
import dev.kubeone.steps.step.Progress;
import java.time.Duration;
import java.util.function.Function;

/**
 * Runs a Helm operation on a release once no other Helm client is working on it, and shows what it waits for.
 *
 * @param timeout Helm's own, which applies to each hook and to the wait for readiness separately
 */
record HelmWait(Progress progress, String namespace, String name, Duration timeout) {
    /** Lets Helm's own timeout expire first, so that it reports what it waited for. */
    private static final Duration MARGIN = Duration.ofSeconds(60);

    /** The longest time that {@link #run} takes. */
    static int longestSeconds(Duration timeout) {
        return (int) Math.min(
                Integer.MAX_VALUE, timeout.plus(operationLimit(timeout)).toSeconds());
    }

    private static Duration operationLimit(Duration timeout) {
        return timeout.multipliedBy(2).plus(MARGIN);
    }

    Releases.Result run(Releases releases, Function<Releases, Releases.Operation> start) {
        awaitOtherClient(releases);
        try (var operation = start.apply(releases)) {
            progress.await(release(), operationLimit(timeout), operation::obstacle);
            return operation.result();
        }
    }

    private void awaitOtherClient(Releases releases) {
        // Not inside the wait, which would report an unreachable API server as another client.
        if (releases.heldBy(namespace, name).isEmpty()) {
            return;
        }
        try {
            progress.await("another operation on " + release(), timeout, () -> releases.heldBy(namespace, name));
        } catch (OperatorException timedOut) {
            if (Thread.currentThread().isInterrupted()) {
                throw timedOut;
            }
            var holder = releases.heldBy(namespace, name);
            if (holder.isPresent()) {
                throw new OperatorException(stillHeld(holder.get()), timedOut);
            }
        }
    }

    private Failure stillHeld(String holder) {
        var arguments = " -n " + namespace + " " + name;
        return new Failure(
                FailureKind.WAITING_FOR_DECISION,
                "wait for another operation on " + release(),
                "",
                holder + ", and did not finish within " + timeout.toSeconds() + " s",
                "retry when it has finished. If that Helm client is no longer running, first run: helm rollback"
                        + arguments + " (for an install or uninstall: helm uninstall" + arguments + ")");
    }

    private String release() {
        return "Helm release " + namespace + "/" + name;
    }
}
