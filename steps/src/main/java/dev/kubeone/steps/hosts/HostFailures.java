package dev.kubeone.steps.hosts;

import dev.kubeone.hosts.HostException;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import java.util.regex.Pattern;

/** Converts host layer exceptions to {@link Failure}s. */
public final class HostFailures {
    private HostFailures() {}

    /** @param what the failed action, as a verb phrase */
    public static Failure of(String what, HostException e) {
        // The failure names the host, so "cp-1 (op@10.0.0.1:22)" becomes the login alone.
        var why = String.valueOf(e.getMessage()).replaceFirst("^" + Pattern.quote(e.host()) + " \\((.*?)\\)", "$1");
        return new Failure(kind(e.kind()), what, e.host(), why, e.next());
    }

    private static FailureKind kind(HostException.Kind kind) {
        return switch (kind) {
            case UNREACHABLE -> FailureKind.HOST_UNREACHABLE;
            case AUTHENTICATION_REJECTED -> FailureKind.AUTHENTICATION_REJECTED;
            case HOST_KEY_MISMATCH -> FailureKind.HOST_KEY_MISMATCH;
            case NO_SUDO -> FailureKind.NO_SUDO;
            case TIMED_OUT -> FailureKind.COMMAND_TIMED_OUT;
            case FENCED -> FailureKind.HELD_BY_ANOTHER_RUN;
            case OTHER_CLUSTER -> FailureKind.REFUSED_BY_GUARD;
            case FAILED -> FailureKind.COMMAND_FAILED;
            case CREDENTIALS -> FailureKind.CREDENTIALS;
        };
    }
}
