package dev.kubeone.steps.step;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.locks.LockSupport;

/** The time source for steps: the system clock, or a virtual clock in a rehearsal. */
public interface StepTime {
    /** The system clock. */
    StepTime REAL = new StepTime() {
        @Override
        public Instant now() {
            return Instant.now();
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void pause(Duration length) {
            LockSupport.parkNanos(length.toNanos());
        }
    };

    Instant now();

    /** Formats a time for progress messages, such as 16:56:33Z. */
    static String text(Instant moment) {
        return DateTimeFormatter.ISO_TIME.format(
                moment.truncatedTo(ChronoUnit.SECONDS).atOffset(ZoneOffset.UTC));
    }

    /** Returns a monotonic time for measuring durations. */
    long nanos();

    /** Sleeps for the duration. Returns early if the thread is interrupted, leaving its interrupt flag set. */
    void pause(Duration length);

    /** Returns the polling interval, which balances run time against load on the cluster. */
    default Duration pollInterval() {
        return Duration.ofMillis(250);
    }
}
