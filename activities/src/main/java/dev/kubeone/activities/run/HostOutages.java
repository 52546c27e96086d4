package dev.kubeone.activities.run;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Since when hosts that steps work on do not answer: one absence is waited for once, however often its step is tried. */
final class HostOutages {
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final Map<String, Instant> since = new ConcurrentHashMap<>();

    /** Until when the host is waited for, which is absent since now if it was not before. */
    Instant until(String host, Instant now) {
        return since.computeIfAbsent(host, any -> now).plus(LONGEST);
    }

    /** The host is back, or nobody waits for it any more. */
    void end(String host) {
        since.remove(host);
    }
}
