package dev.kubeone.sealing;

import java.util.Objects;

/** Thrown if a signature is invalid or its signer is not authorized. */
public final class UntrustedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UntrustedException(String why) {
        super(why);
    }

    UntrustedException(String why, Throwable cause) {
        super(why, cause);
    }

    /** Never null. */
    @Override
    public String getMessage() {
        return Objects.requireNonNullElse(super.getMessage(), "");
    }
}
