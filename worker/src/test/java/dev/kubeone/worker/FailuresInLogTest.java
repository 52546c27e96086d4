package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.workflows.contract.FailureCodec;
import org.junit.jupiter.api.Test;

class FailuresInLogTest {
    @Test
    void operatorErrorsAreOneLine() {
        var refused = new Failure(FailureKind.REFUSED_BY_GUARD, "plan", "w-1", "the disk is full", "free disk space");

        assertThat(logged(FailureCodec.encode(refused, null)).lines())
                .singleElement()
                .asString()
                .contains("the disk is full");
    }

    @Test
    void unexpectedErrorsShowTheirOrigin() {
        assertThat(logged(new IllegalStateException("no such step")))
                .startsWith("java.lang.IllegalStateException: no such step")
                .contains("at " + FailuresInLogTest.class.getName());
    }

    private static String logged(Throwable thrown) {
        var converter = new FailuresInLog();
        converter.start();
        var logger = new LoggerContext().getLogger("io.temporal");
        return converter.convert(new LoggingEvent("", logger, Level.WARN, "Activity failure", thrown, null));
    }
}
