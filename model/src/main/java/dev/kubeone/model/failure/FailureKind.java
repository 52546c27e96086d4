package dev.kubeone.model.failure;

import org.jspecify.annotations.Nullable;

/**
 * The categories of failure, each with its exit code and whether it is retryable.
 *
 * <p>Codes 10 to 18 match the exit code classes of KubeOne. Codes 20 to 25 are specific to this product.
 */
public enum FailureKind {
    UNFORESEEN(1, false),
    USAGE(2, false),
    RUNTIME(10, true),
    ETCD(11, true),
    KUBERNETES_API(12, true),
    AUTHENTICATION_REJECTED(13, false),
    HOST_KEY_MISMATCH(13, false),
    NO_SUDO(13, false),
    HOST_UNREACHABLE(14, true),
    MANIFEST(15, false),
    CREDENTIALS(15, false),
    COMMAND_FAILED(16, true),
    COMMAND_TIMED_OUT(16, true),
    MACHINE_CONTROLLER(17, true),
    CLOUD(18, true),
    DONE_IN_PART(20, false),
    REFUSED_BY_GUARD(21, false),
    HELD_BY_ANOTHER_RUN(22, false),
    WAITING_FOR_DECISION(23, false),
    CANCELLED(24, false),
    DRIFT(25, false);

    private final int exitCode;
    private final boolean retryable;

    FailureKind(int exitCode, boolean retryable) {
        this.exitCode = exitCode;
        this.retryable = retryable;
    }

    /** The process exit code for this failure. */
    public int exitCode() {
        return exitCode;
    }

    /** Whether a retry can succeed without operator intervention. */
    public boolean retryable() {
        return retryable;
    }

    /** Returns the exception for a {@link Failure} of this kind. */
    public OperatorException error(String what, String where, String why, String next) {
        return error(what, where, why, next, null);
    }

    public OperatorException error(String what, String where, String why, String next, @Nullable Throwable cause) {
        return new OperatorException(new Failure(this, what, where, why, next), cause);
    }
}
