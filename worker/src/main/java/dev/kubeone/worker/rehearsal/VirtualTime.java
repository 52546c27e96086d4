package dev.kubeone.worker.rehearsal;

import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.time.Instant;

/** A clock that advances only when {@link #pause} is called, without blocking. Not thread-safe. */
final class VirtualTime implements StepTime {
    private Instant now;

    VirtualTime(Instant start) {
        this.now = start;
    }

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
