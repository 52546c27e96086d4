package dev.kubeone.simulation;

import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.time.Instant;

/** A virtual clock that advances instantly on each pause and never otherwise. */
final class SkippedTime implements StepTime {
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public long nanos() {
        return Duration.ofMillis(now.toEpochMilli()).toNanos();
    }

    @Override
    public void pause(Duration length) {
        now = now.plus(length);
    }
}
