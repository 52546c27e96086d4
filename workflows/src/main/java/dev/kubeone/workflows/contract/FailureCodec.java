package dev.kubeone.workflows.contract;

import dev.kubeone.model.failure.Failure;
import io.temporal.common.converter.DataConverterException;
import io.temporal.failure.ApplicationFailure;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts between {@link Failure} and Temporal failures. The kind becomes the failure type, the record becomes the
 * first detail, and its sentence becomes the message. Activities and workflows encode; workflows and clients decode.
 */
public final class FailureCodec {
    private FailureCodec() {}

    /** Returns an activity failure that is retryable if the failure's kind is. */
    public static ApplicationFailure encode(Failure failure, @Nullable Throwable cause) {
        return failure(failure, cause)
                .setNonRetryable(!failure.kind().retryable())
                .build();
    }

    /** Returns a non-retryable activity failure regardless of kind, for when waiting has not helped. */
    public static ApplicationFailure encodeFinal(Failure failure) {
        return failure(failure, null).setNonRetryable(true).build();
    }

    private static ApplicationFailure.Builder failure(Failure failure, @Nullable Throwable cause) {
        return ApplicationFailure.newBuilder()
                .setMessage(failure.sentence())
                .setType(failure.kind().name())
                .setDetails(failure)
                .setCause(cause);
    }

    /** The outermost {@link Failure} in a chain of causes; empty if none carries one. */
    public static Optional<Failure> decode(@Nullable Throwable thrown) {
        for (var cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof ApplicationFailure application) {
                var found = detail(application);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Failure> detail(ApplicationFailure failure) {
        if (failure.getDetails() == null || failure.getDetails().getSize() == 0) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(failure.getDetails().get(0, Failure.class))
                    .filter(read -> read.kind() != null);
        } catch (DataConverterException notAFailure) {
            // The details have a different format, so this is not a KubeOne failure. The caller uses its message.
            return Optional.empty();
        }
    }
}
