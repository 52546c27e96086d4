package dev.kubeone.client.console;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Sleeps between polls. No other class in the client is allowed to sleep. */
public final class Pause {
    private static final Semaphore NEVER_GIVEN = new Semaphore(0);

    private Pause() {}

    /** Sleeps for the given duration. An interrupt stops the sleep and leaves the interrupt flag set. */
    public static void of(Duration time) {
        try {
            if (NEVER_GIVEN.tryAcquire(time.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("acquired a permit that is never released");
            }
        } catch (InterruptedException woken) {
            Thread.currentThread().interrupt();
        }
    }
}
