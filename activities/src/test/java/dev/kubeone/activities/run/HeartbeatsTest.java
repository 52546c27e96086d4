package dev.kubeone.activities.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.step.StepTime;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.client.ActivityCanceledException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HeartbeatsTest {

    @Test
    @Timeout(10)
    @SuppressWarnings("try") // heartbeats are held, not used
    void aCanceledActivityIsInterruptedAndCanThenReportItsResult() {
        var canceled = (ActivityExecutionContext) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ActivityExecutionContext.class},
                (proxy, method, arguments) -> {
                    throw new ActivityCanceledException();
                });

        try (var alive = Heartbeats.of(canceled, () -> "waiting")) {
            while (!Thread.currentThread().isInterrupted()) {
                StepTime.REAL.pause(Duration.ofSeconds(1));
            }
        }

        assertThat(Thread.interrupted()).isFalse();
    }
}
