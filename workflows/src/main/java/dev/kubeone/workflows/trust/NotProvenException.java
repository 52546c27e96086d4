package dev.kubeone.workflows.trust;

import java.util.Objects;

/** A request that nobody who may ask for it has signed. The message says why. */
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
