package dev.kubeone.hosts;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Thrown if communication with a host fails. The message is a complete, redacted sentence. */
public final class HostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The category of failure. */
    public enum Kind {
        /** The connection failed, or was lost and not restored in time. A retry may succeed. */
        UNREACHABLE,
        /** The host rejected the key, certificate or agent identities. */
        AUTHENTICATION_REJECTED,
        /** The host presented an unexpected host key. */
        HOST_KEY_MISMATCH,
        /** The user is not root and cannot use sudo. */
        NO_SUDO,
        /** The command or job timed out. */
        TIMED_OUT,
        /** A newer run has used the host. */
        FENCED,
        /** A command that precedes the requested one has failed. */
        FAILED,
        /** The host belongs to another cluster than the request is about. */
        OTHER_CLUSTER,
        /** The configured key file, passphrase or agent socket is unusable. */
        CREDENTIALS
    }

    private final Kind kind;
    private final String host;
    private final String next;

    /** @param next the suggested fix */
    public HostException(Kind kind, String host, String message, String next, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.host = host;
        this.next = next;
    }

    public Kind kind() {
        return kind;
    }

    public String host() {
        return host;
    }

    public String next() {
        return next;
    }

    /** Never null. */
    @Override
    public String getMessage() {
        return Objects.requireNonNullElse(super.getMessage(), "");
    }
}
