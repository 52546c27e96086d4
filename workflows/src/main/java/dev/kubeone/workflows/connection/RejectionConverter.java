package dev.kubeone.workflows.connection;

import io.temporal.api.failure.v1.Failure;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.FailureConverter;
import io.temporal.failure.DefaultFailureConverter;
import io.temporal.internal.worker.WorkflowExecutionException;

/**
 * Keeps the type and details of the failure with which a validator rejects an update, because the client's exit code
 * depends on them. SDK 1.38.0 wraps that failure in an internal exception and would send only its message.
 */
final class RejectionConverter implements FailureConverter {
    private final FailureConverter standard = new DefaultFailureConverter();

    @Override
    public RuntimeException failureToException(Failure failure, DataConverter converter) {
        return standard.failureToException(failure, converter);
    }

    @Override
    public Failure exceptionToFailure(Throwable thrown, DataConverter converter) {
        return thrown instanceof WorkflowExecutionException wrapper
                ? wrapper.getFailure()
                : standard.exceptionToFailure(thrown, converter);
    }
}
