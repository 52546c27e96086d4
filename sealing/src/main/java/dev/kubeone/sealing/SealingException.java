package dev.kubeone.sealing;

import java.util.Objects;

/** Thrown if a value cannot be sealed or decrypted. The message never contains any part of the value. */
public final class SealingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SealingException(String message, Throwable cause) {
        super(message, cause);
    }

    SealingException(String message) {
        super(message);
    }

    /** Never null. */
    @Override
    public String getMessage() {
        return Objects.requireNonNullElse(super.getMessage(), "");
    }
}
