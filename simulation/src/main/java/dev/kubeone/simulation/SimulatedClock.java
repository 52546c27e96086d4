package dev.kubeone.simulation;

import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/** The clock of simulated hosts. All simulated waits go through it. */
final class SimulatedClock {
    /** The polling interval for external changes, such as injected faults. */
    private static final long LOOK_MS = 200;

    private final Clock clock;
    private final double speed;
    private final long lookMs;
    private final LongConsumer pause;

    SimulatedClock(Clock clock, double speed) {
        this(clock, speed, left -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(left)));
    }

    /** @param pause waits for the given number of milliseconds */
    SimulatedClock(Clock clock, double speed, LongConsumer pause) {
        this(clock, speed, LOOK_MS, pause);
    }

    /** @param lookMs the polling interval for external changes */
    SimulatedClock(Clock clock, double speed, long lookMs, LongConsumer pause) {
        this.lookMs = lookMs;
        if (!(speed > 0)) {
            throw new IllegalArgumentException("the speed must be above 0, not " + speed);
        }
        this.clock = clock;
        this.speed = speed;
        this.pause = pause;
    }

    long nowMs() {
        return clock.millis();
    }

    /** Scales a real duration to simulated time, with a minimum of one millisecond. */
    long scaledMs(Duration real) {
        return scaledMs((double) real.toMillis());
    }

    long scaledMs(double realMs) {
        return Math.max(1, Math.round(realMs / speed));
    }

    /**
     * Waits until the given time, but at most for one polling interval.
     *
     * @return false if the thread was interrupted; its flag stays set
     */
    boolean pauseTowards(long momentMs) {
        var left = Math.min(lookMs, momentMs - nowMs());
        if (left > 0) {
            pause.accept(left);
        }
        return !Thread.currentThread().isInterrupted();
    }

    /**
     * Waits for an unscaled duration.
     *
     * @return false if the thread was interrupted; its flag stays set
     */
    boolean pauseFor(long ms) {
        var until = nowMs() + ms;
        while (nowMs() < until) {
            if (!pauseTowards(until)) {
                return false;
            }
        }
        return true;
    }
}
