package dev.kubeone.steps.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ConsecutivePassesTest {
    private final Hand time = new Hand();
    private final ConsecutivePasses row = new ConsecutivePasses(2, Duration.ofSeconds(5), time);

    @Test
    void requiresConsecutivePasses() {
        assertThat(row.check(Optional::empty)).contains("passed 1 of 2 checks in a row");
        assertThat(after(5, ConsecutivePassesTest::bad)).contains("it answers 503, since 2027-01-01T00:00:05Z");
        assertThat(after(5, Optional::empty)).contains("passed 1 of 2 checks in a row");
        assertThat(after(5, Optional::empty)).isEmpty();
    }

    @Test
    void rechecksOnlyAfterInterval() {
        assertThat(row.check(Optional::empty)).isPresent();
        assertThat(after(4, () -> {
                    throw new AssertionError("it rests");
                }))
                .contains("passed 1 of 2 checks in a row");
        assertThat(after(1, Optional::empty)).isEmpty();
    }

    @Test
    void reportsStartOfFailureStreak() {
        assertThat(row.check(ConsecutivePassesTest::bad)).contains("it answers 503, since 2027-01-01T00:00:00Z");
        assertThat(after(60, ConsecutivePassesTest::bad)).contains("it answers 503, since 2027-01-01T00:00:00Z");
    }

    private static Optional<String> bad() {
        return Optional.of("it answers 503");
    }

    private Optional<String> after(int seconds, Supplier<Optional<String>> obstacle) {
        time.pause(Duration.ofSeconds(seconds));
        return row.check(obstacle);
    }

    private static final class Hand implements StepTime {
        private Instant now = Instant.parse("2027-01-01T00:00:00Z");

        @Override
        public Instant now() {
            return now;
        }

        @Override
        public long nanos() {
            return Duration.between(Instant.EPOCH, now).toNanos();
        }

        @Override
        public void pause(Duration length) {
            now = now.plus(length);
        }
    }
}
