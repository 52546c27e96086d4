package dev.kubeone.steps.etcd.report;

import dev.kubeone.model.etcd.EtcdAlarm;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A member's status. IDs are hexadecimal.
 *
 * @param memberId "" if there was no readable response
 * @param leaderId "" if the member has no leader
 * @param alarms each with the member's ID in place of its name
 */
public record StatusResponse(
        String clusterId,
        String memberId,
        String leaderId,
        String version,
        Position position,
        long bytes,
        long bytesInUse,
        List<EtcdAlarm> alarms) {

    /** A status lists the alarms among its errors. Unlike the alarm API, it does so without quorum. */
    private static final Pattern ALARM = Pattern.compile("(?:memberID:\\s*(\\d+)\\s+)?alarm:\\s*([A-Z]+)");

    /** How far the member's raft log and its key-value store have advanced. */
    public record Position(long term, long index, long appliedIndex, long revision) {}

    static StatusResponse of(String text) {
        var json = EtcdJson.parse(text);
        return new StatusResponse(
                EtcdJson.id(json.at("/header/cluster_id")),
                EtcdJson.id(json.at("/header/member_id")),
                EtcdJson.id(json.path("leader")),
                json.path("version").asText(),
                new Position(
                        json.path("raftTerm").asLong(),
                        json.path("raftIndex").asLong(),
                        json.path("raftAppliedIndex").asLong(),
                        json.at("/header/revision").asLong()),
                json.path("dbSize").asLong(),
                json.path("dbSizeInUse").asLong(),
                EtcdJson.texts(json.path("errors")).stream()
                        .flatMap(error -> ALARM.matcher(error).results())
                        .map(StatusResponse::alarm)
                        .toList());
    }

    private static EtcdAlarm alarm(MatchResult found) {
        var id = new BigInteger(Objects.requireNonNullElse(found.group(1), "0")).toString(16);
        return new EtcdAlarm(id, id, found.group(2));
    }

    public boolean hasLeader() {
        return !leaderId.isEmpty();
    }

    /** Sorted, so CORRUPT precedes NOSPACE. */
    public List<String> alarmTypes() {
        return alarms.stream().map(EtcdAlarm::type).distinct().sorted().toList();
    }
}
