package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostException.Kind;
import dev.kubeone.hosts.Redactor;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/** Builds the exceptions and messages for SSH failures. */
final class Failures {
    private Failures() {}

    /** {@code cp-1 (op@10.0.0.1:22)}. */
    static String where(HostAddress at) {
        if (at.local()) {
            return at.name() + " (this machine)";
        }
        var login = at.user() + "@" + at.host() + ":" + at.port();
        return at.name().equals(at.host()) ? login : at.name() + " (" + login + ")";
    }

    static HostException unreachable(HostAddress at, String what, Throwable cause) {
        return of(
                Kind.UNREACHABLE,
                at,
                where(at) + " " + what + ": " + reason(cause) + ".",
                "Check that the host is running, that sshd is listening on port " + at.port()
                        + " and that no firewall blocks it.",
                cause);
    }

    static HostException broken(HostAddress at, String doing, Throwable cause) {
        return unreachable(at, "lost the connection while " + doing, cause);
    }

    /** Reports that the calling thread was interrupted and restores its interrupt flag. */
    static HostException interrupted(HostAddress at, String doing, InterruptedException cause) {
        Thread.currentThread().interrupt();
        return of(
                Kind.UNREACHABLE,
                at,
                "The operation on " + where(at) + " was interrupted while " + doing + ".",
                "No action is needed. Running jobs continue on the host, and the next attempt reattaches to them.",
                cause);
    }

    static HostException closed(HostAddress at) {
        return of(
                Kind.UNREACHABLE,
                at,
                "Cannot connect to " + where(at) + " because the SSH client was shut down.",
                "No action is needed. The next attempt opens a new connection.",
                null);
    }

    static HostException credentials(HostAddress at, String what, String next, @Nullable Throwable cause) {
        return of(Kind.CREDENTIALS, at, "Cannot log in to " + where(at) + ": " + what + ".", next, cause);
    }

    static HostException of(Kind kind, HostAddress at, String message, String next, @Nullable Throwable cause) {
        return new HostException(kind, at.name(), Redactor.ofPatterns().redact(message), next, cause);
    }

    static String reason(Throwable failure) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnknownHostException) {
                return "the name " + cause.getMessage() + " cannot be resolved";
            }
            if (cause instanceof SocketTimeoutException) {
                return "timed out";
            }
            if (cause instanceof ConnectException || cause instanceof NoRouteToHostException) {
                return text(cause);
            }
        }
        var root = failure;
        while (root != null && root.getCause() != null) {
            root = root.getCause();
        }
        return root == null ? "unknown error" : text(root);
    }

    private static String text(Throwable root) {
        var message = root.getMessage();
        return message == null || message.isBlank() ? root.getClass().getSimpleName() : message;
    }
}
