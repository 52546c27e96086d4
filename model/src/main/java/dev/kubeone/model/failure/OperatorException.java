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

    public OperatorException(FailureKind kind, String what, String where, String why, String next) {
        this(new Failure(kind, what, where, why, next));
    }

    public OperatorException(
            FailureKind kind, String what, String where, String why, String next, @Nullable Throwable cause) {
        this(new Failure(kind, what, where, why, next), cause);
    }

    public Failure failure() {
        return failure;
    }
}
