package dev.kubeone.model.failure;

import org.jspecify.annotations.Nullable;

/** Propagates a {@link Failure} to the code that displays it. The message is {@link Failure#sentence}. */
public final class OperatorException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Failure failure;

    public OperatorException(Failure failure) {
        super(failure.sentence());
        this.failure = failure;
    }

    public OperatorException(Failure failure, @Nullable Throwable cause) {
        super(failure.sentence(), cause);
        this.failure = failure;
    }

    public Failure failure() {
        return failure;
    }
}
