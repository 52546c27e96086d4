package dev.kubeone.steps.step;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** Adapts {@link StepTime} to a {@link Clock}. */
public final class StepClock extends Clock {
    private final StepTime time;

    public StepClock(StepTime time) {
        this.time = time;
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException("time zones are not supported");
    }

    @Override
    public Instant instant() {
        return time.now();
    }
}
