package dev.kubeone.steps.etcd.data;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * One request to replace etcd's data, and the names that derive from it.
 *
 * @param generation written to the hosts that get the new data. If former members return, the higher number is
 *     authoritative. It is based on the time, because the hosts with the highest number so far may be unreachable.
 */
public record Replacement(long requestedAtMs, long generation) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    public static Replacement of(long requestedAtMs, List<MemberData> members) {
        var highest = members.stream().mapToLong(MemberData::generation).max().orElse(0);
        return new Replacement(requestedAtMs, Math.max(highest + 1, requestedAtMs / 1000));
    }

    public static String id(long requestedAtMs) {
        return TIME.format(Instant.ofEpochMilli(requestedAtMs));
    }

    /** The directory on a host in which the new data is prepared. */
    public String work() {
        return "/var/lib/kubeone/restore/" + id(requestedAtMs);
    }

    /** The directory for the previous data. It is outside the directories that a reset deletes. */
    public String kept() {
        return "/var/lib/etcd-kept/" + id(requestedAtMs);
    }
}
