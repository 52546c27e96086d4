package dev.kubeone.steps.etcd.report;

import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.etcd.EtcdSpace;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.MemberStatus;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.manifest.HostConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Combines the reports of all control plane hosts into one status. */
public final class MemberReports {

    private final List<OnHost> reports;
    private final Optional<OnHost> reference;

    public record OnHost(HostConfig host, MemberReport member) {

        private StatusResponse status() {
            return member.status();
        }

        private String name() {
            return member.value("name").isEmpty() ? host.displayName() : member.value("name");
        }

        private Set<String> memberIds() {
            return member.members().stream().map(ListEntry::id).collect(Collectors.toSet());
        }

        /** Whether both report the same cluster and member list. A learner does not serve the list. */
        private boolean agreesWith(OnHost other) {
            return status().clusterId().equals(other.status().clusterId())
                    && (memberIds().isEmpty() || memberIds().equals(other.memberIds()));
        }
    }

    public MemberReports(List<OnHost> reports) {
        this.reports = List.copyOf(reports);
        // A member that lost its data may have founded a cluster of its own, and a stale one has an old member list.
        this.reference = reports.stream()
                .filter(report ->
                        report.member().responds() && !report.memberIds().isEmpty())
                .max(Comparator.comparingLong((OnHost report) -> reports.stream()
                                .filter(other -> other.agreesWith(report))
                                .count())
                        .thenComparingLong(report -> report.status().position().index()));
    }

    public EtcdStatus status(String cluster) {
        var members = members();
        return new EtcdStatus(
                cluster,
                reference.map(report -> report.status().clusterId()).orElse(""),
                quorum(),
                members,
                alarms(members),
                reports.stream()
                        .flatMap(report -> report.member().failure().stream())
                        .toList(),
                reports.stream()
                        .filter(report -> report.member().voters().health() == Health.UNHEALTHY)
                        .map(report -> report.host().displayName())
                        .toList());
    }

    private boolean agrees(OnHost report) {
        return reference.filter(report::agreesWith).isPresent();
    }

    private EtcdStatus.Quorum quorum() {
        if (reference.isEmpty()) {
            return EtcdStatus.Quorum.UNKNOWN;
        }
        return reports.stream()
                        .anyMatch(report -> agrees(report) && report.status().hasLeader())
                ? EtcdStatus.Quorum.PRESENT
                : EtcdStatus.Quorum.LOST;
    }

    private List<MemberStatus> members() {
        var unmatched = new ArrayList<ListEntry>();
        reference.ifPresent(report -> unmatched.addAll(report.member().members()));
        var members = new ArrayList<MemberStatus>();
        for (var report : reports) {
            var listed = unmatched.stream().filter(entry -> runs(report, entry)).findFirst();
            listed.ifPresent(unmatched::remove);
            members.add(onHost(
                    report, listed.orElseGet(() -> new ListEntry("", report.name(), List.of(), List.of(), false))));
        }
        unmatched.forEach(entry -> members.add(withoutHost(entry)));
        return members;
    }

    private boolean runs(OnHost report, ListEntry entry) {
        if (agrees(report)) {
            return report.status().memberId().equals(entry.id());
        }
        var address = entry.peerUrl().replaceAll("^\\w+://\\[?|]?:\\d+$", "");
        return entry.name().equals(report.name())
                || address.equals(report.host().privateAddress())
                || address.equals(report.host().publicAddress());
    }

    private MemberStatus onHost(OnHost report, ListEntry entry) {
        var status = report.status();
        return new MemberStatus(
                entry.id(),
                entry.name(),
                report.host().displayName(),
                entry.peerUrls(),
                entry.clientUrls(),
                role(entry, agrees(report) ? status.leaderId() : ""),
                status.version(),
                status.position().term(),
                status.position().index(),
                status.position().revision(),
                report.member().space(),
                condition(report));
    }

    private Condition condition(OnHost report) {
        if (reference.isEmpty() || !report.member().responds() || agrees(report)) {
            var health = report.member().health();
            var voters = report.member().voters();
            return voters.health().compareTo(health.health()) > 0 ? voters : health;
        }
        var clusterId = report.status().clusterId();
        return Condition.unhealthy(
                clusterId.equals(reference.get().status().clusterId())
                        ? "its member list differs from that on "
                                + reference.get().host().displayName()
                        : "it belongs to a different etcd cluster, " + clusterId);
    }

    private static MemberStatus withoutHost(ListEntry entry) {
        return new MemberStatus(
                entry.id(),
                entry.name(),
                "",
                entry.peerUrls(),
                entry.clientUrls(),
                role(entry, ""),
                "",
                0,
                0,
                0,
                EtcdSpace.UNKNOWN,
                entry.name().isEmpty()
                        ? Condition.unhealthy("it was added but has not started")
                        : Condition.unknown("it is not on a control plane host of the manifest"));
    }

    private static String role(ListEntry entry, String leaderId) {
        if (entry.learner()) {
            return MemberStatus.LEARNER;
        }
        if (leaderId.isEmpty() || entry.id().isEmpty()) {
            return "";
        }
        return leaderId.equals(entry.id()) ? MemberStatus.LEADER : MemberStatus.FOLLOWER;
    }

    /** Alarms are replicated, so the member that has applied the most entries has the current ones. */
    private List<EtcdAlarm> alarms(List<MemberStatus> members) {
        return reports.stream()
                .filter(this::agrees)
                .map(OnHost::status)
                .max(Comparator.comparingLong(status -> status.position().appliedIndex()))
                .stream()
                .flatMap(status -> status.alarms().stream())
                .map(alarm -> named(alarm, members))
                .sorted(Comparator.comparing(EtcdAlarm::sentence))
                .toList();
    }

    private static EtcdAlarm named(EtcdAlarm alarm, List<MemberStatus> members) {
        return members.stream()
                .filter(member -> member.id().equals(alarm.memberId()))
                .findFirst()
                .map(member -> new EtcdAlarm(member.id(), member.label(), alarm.type()))
                .orElse(alarm);
    }
}
