package dev.kubeone.workflows.trust;

import java.util.Objects;

/** Thrown when a request has no valid signature from an authorized key. */
public final class NotProvenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NotProvenException(String why) {
        super(why);
    }

    public NotProvenException(String why, Throwable cause) {
        super(why, cause);
    }

    static NotProvenException unsigned() {
        return new NotProvenException("the request is unsigned");
    }

    /** Never null. */
    @Override
    public String getMessage() {
        return Objects.requireNonNullElse(super.getMessage(), "");
    }
}
