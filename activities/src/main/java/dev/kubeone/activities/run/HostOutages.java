package dev.kubeone.activities.run;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks when hosts became unreachable, so that all attempts of a step share one deadline per outage. */
final class HostOutages {
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final Map<String, Instant> since = new ConcurrentHashMap<>();

    /** Returns the deadline for the host to recover, and starts tracking the outage if it is new. */
    Instant until(String host, Instant now) {
        return since.computeIfAbsent(host, any -> now).plus(LONGEST);
    }

    /** Stops tracking the outage, because the host has recovered or the wait has expired. */
    void end(String host) {
        since.remove(host);
    }
}
