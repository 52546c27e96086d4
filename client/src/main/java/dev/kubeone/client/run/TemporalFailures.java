package dev.kubeone.client.run;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.contract.FailureCodec;
import io.temporal.failure.ApplicationFailure;
import io.temporal.failure.TimeoutFailure;
import java.util.Arrays;
import java.util.Optional;

/** Converts a workflow failure to an {@link OperatorException}. */
final class TemporalFailures {
    private TemporalFailures() {}

    static OperatorException explain(String what, String where, Throwable failed) {
        var decoded = FailureCodec.decode(failed);
        if (decoded.isPresent()) {
            return new OperatorException(decoded.get(), failed);
        }
        for (var cause = failed; cause != null; cause = cause.getCause()) {
            if (cause instanceof ApplicationFailure reported) {
                return new OperatorException(failure(what, where, reported), failed);
            }
            if (cause instanceof TimeoutFailure) {
                return FailureKind.HOST_UNREACHABLE.error(
                        what,
                        where,
                        "timed out waiting for a worker to finish",
                        "check that a worker is running: kubeone-client local status",
                        failed);
            }
        }
        return FailureKind.RUNTIME.error(what, where, String.valueOf(failed.getMessage()), "", failed);
    }

    /** Returns the failure kind with the given name, if there is one. */
    static Optional<FailureKind> kind(String type) {
        return Arrays.stream(FailureKind.values())
                .filter(kind -> kind.name().equals(type))
                .findFirst();
    }

    private static Failure failure(String what, String where, ApplicationFailure reported) {
        return new Failure(
                kind(reported.getType()).orElse(FailureKind.RUNTIME), what, where, reported.getOriginalMessage(), "");
    }
}
