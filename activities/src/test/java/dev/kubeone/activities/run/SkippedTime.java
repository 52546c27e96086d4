package dev.kubeone.activities.run;

import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.time.Instant;

/** A virtual clock that advances instantly on each pause and never otherwise. */
final class SkippedTime implements StepTime {
    private long nanos;

    @Override
    public Instant now() {
        return Instant.EPOCH.plusNanos(nanos);
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public void pause(Duration length) {
        nanos += length.toNanos();
    }
}
