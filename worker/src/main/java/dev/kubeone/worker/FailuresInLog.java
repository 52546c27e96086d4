package dev.kubeone.worker;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.IThrowableProxy;
import io.temporal.failure.ApplicationFailure;

/**
 * Formats exceptions in the worker log. Expected failures, such as a refused plan, are logged as their message. All
 * other exceptions include a stack trace.
 */
public final class FailuresInLog extends ThrowableProxyConverter {
    @Override
    protected String throwableProxyToString(IThrowableProxy thrown) {
        return thrown.getClassName().equals(ApplicationFailure.class.getName())
                ? thrown.getMessage() + System.lineSeparator()
                : super.throwableProxyToString(thrown);
    }
}
