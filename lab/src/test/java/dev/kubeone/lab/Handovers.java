package dev.kubeone.lab;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** The moments at which etcd's leadership moved, according to the logs of the members. */
final class Handovers {
    /** etcd's election timeout. A handover takes at most that long, and so does a follower to learn of the new leader. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    /** Only a new leader logs this. A member that restarts also logs "elected leader", although the leader is the same. */
    private static final Pattern NEW_LEADER = Pattern.compile("\"ts\":\"([^\"]+)\".* became leader at term");

    private final Supplier<String> logs;
    private final Set<Instant> moments = new HashSet<>();
    private Instant readAt = Instant.MIN;

    /** @param logs returns what the members have logged and still have */
    Handovers(Supplier<String> logs) {
        this.logs = logs;
    }

    /** Call this when the request has just ended, because a member's log is deleted when its pod is replaced. */
    boolean interrupted(Instant sent, Instant ended) {
        var until = ended.plus(MARGIN);
        Awaitility.await().pollInSameThread().until(() -> Instant.now().isAfter(until));
        return knownAt(until).stream().anyMatch(at -> at.isAfter(sent.minus(MARGIN)) && at.isBefore(until));
    }

    /** Requests that fail together share one reading. */
    private synchronized Set<Instant> knownAt(Instant time) {
        if (readAt.isBefore(time)) {
            readAt = Instant.now();
            NEW_LEADER.matcher(logs.get()).results().forEach(line -> moments.add(Instant.parse(line.group(1))));
        }
        return Set.copyOf(moments);
    }
}
