package dev.kubeone.steps.etcd.space;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.etcd.EtcdSpace;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.MemberStatus;
import dev.kubeone.model.health.Condition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Combines the reports of all control plane hosts into one status. */
final class MemberReports {
    /** A status lists the alarms among its errors. Unlike the alarm API, it does so without quorum. */
    private static final Pattern ALARM = Pattern.compile("(?:memberID:\\s*(\\d+)\\s+)?alarm:\\s*([A-Z]+)");

    private final List<MemberReport> reports;
    private final Optional<MemberReport> reference;

    MemberReports(List<MemberReport> reports) {
        this.reports = List.copyOf(reports);
        // A member that lost its data may have founded a cluster of its own, and a stale one has an old member list.
        this.reference = reports.stream()
                .filter(report -> report.responds() && !report.members().isEmpty())
                .max(Comparator.comparingLong((MemberReport report) -> reports.stream()
                                .filter(other -> other.agreesWith(report))
                                .count())
                        .thenComparingLong(MemberReport::raftIndex));
    }

    EtcdStatus status(String cluster) {
        var members = members();
        return new EtcdStatus(
                cluster,
                reference.map(MemberReport::clusterId).orElse(""),
                quorum(),
                members,
                alarms(members),
                reports.stream()
                        .flatMap(report -> Stream.ofNullable(report.failure()))
                        .toList());
    }

    private boolean agrees(MemberReport report) {
        return reference.filter(report::agreesWith).isPresent();
    }

    private EtcdStatus.Quorum quorum() {
        if (reference.isEmpty()) {
            return EtcdStatus.Quorum.UNKNOWN;
        }
        return reports.stream()
                        .anyMatch(report -> agrees(report) && !report.leaderId().isEmpty())
                ? EtcdStatus.Quorum.PRESENT
                : EtcdStatus.Quorum.LOST;
    }

    private List<MemberStatus> members() {
        var unmatched = new ArrayList<JsonNode>();
        reference.ifPresent(report -> report.members().forEach(unmatched::add));
        var members = new ArrayList<MemberStatus>();
        for (var report : reports) {
            var listed = unmatched.stream().filter(entry -> runs(report, entry)).findFirst();
            listed.ifPresent(unmatched::remove);
            members.add(onHost(report, listed.orElseGet(MissingNode::getInstance)));
        }
        unmatched.forEach(entry -> members.add(withoutHost(entry)));
        return members;
    }

    private boolean runs(MemberReport report, JsonNode entry) {
        if (agrees(report)) {
            return report.memberId().equals(id(entry));
        }
        var address = entry.path("peerURLs").path(0).asText().replaceAll("^\\w+://\\[?|]?:\\d+$", "");
        return entry.path("name").asText().equals(report.name())
                || address.equals(report.host().privateAddress())
                || address.equals(report.host().publicAddress());
    }

    private MemberStatus onHost(MemberReport report, JsonNode entry) {
        var status = report.status();
        return new MemberStatus(
                id(entry),
                entry.isMissingNode() ? report.name() : entry.path("name").asText(),
                report.host().displayName(),
                texts(entry.path("peerURLs")),
                texts(entry.path("clientURLs")),
                role(entry, agrees(report) ? report.leaderId() : ""),
                status.path("version").asText(),
                status.path("raftTerm").asLong(),
                report.raftIndex(),
                status.path("header").path("revision").asLong(),
                report.space(),
                condition(report));
    }

    private Condition condition(MemberReport report) {
        if (reference.isEmpty() || !report.responds() || agrees(report)) {
            return report.condition();
        }
        return Condition.unhealthy(
                report.clusterId().equals(reference.get().clusterId())
                        ? "its member list differs from that on "
                                + reference.get().host().displayName()
                        : "it belongs to a different etcd cluster, " + report.clusterId());
    }

    private static MemberStatus withoutHost(JsonNode entry) {
        // A member gets its name when it starts.
        var name = entry.path("name").asText();
        return new MemberStatus(
                id(entry),
                name,
                "",
                texts(entry.path("peerURLs")),
                texts(entry.path("clientURLs")),
                role(entry, ""),
                "",
                0,
                0,
                0,
                EtcdSpace.UNKNOWN,
                name.isEmpty()
                        ? Condition.unhealthy("it was added but has not started")
                        : Condition.unknown("it is not on a control plane host of the manifest"));
    }

    private static String role(JsonNode entry, String leaderId) {
        if (entry.path("isLearner").asBoolean()) {
            return MemberStatus.LEARNER;
        }
        if (leaderId.isEmpty() || entry.isMissingNode()) {
            return "";
        }
        return leaderId.equals(id(entry)) ? MemberStatus.LEADER : MemberStatus.FOLLOWER;
    }

    /** Alarms are replicated, so the member that has applied the most entries has the current ones. */
    private List<EtcdAlarm> alarms(List<MemberStatus> members) {
        return reports.stream()
                .filter(this::agrees)
                .max(Comparator.comparingLong(
                        report -> report.status().path("raftAppliedIndex").asLong()))
                .stream()
                .flatMap(report -> texts(report.status().path("errors")).stream())
                .flatMap(error -> ALARM.matcher(error).results())
                .map(found -> alarm(
                        MemberReport.hexadecimal(Objects.requireNonNullElse(found.group(1), "0")),
                        found.group(2),
                        members))
                .sorted(Comparator.comparing(EtcdAlarm::sentence))
                .toList();
    }

    private static EtcdAlarm alarm(String id, String type, List<MemberStatus> members) {
        var member = members.stream().filter(each -> each.id().equals(id)).findFirst();
        return new EtcdAlarm(id, member.map(MemberStatus::label).orElse(id), type);
    }

    private static String id(JsonNode entry) {
        return MemberReport.hexadecimal(entry.path("ID").asText());
    }

    private static List<String> texts(JsonNode array) {
        var texts = new ArrayList<String>();
        array.forEach(item -> texts.add(item.asText()));
        return texts;
    }
}
