package dev.kubeone.steps.etcd;

import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.health.Health;
import dev.kubeone.steps.etcd.report.ListEntry;
import dev.kubeone.steps.etcd.report.MemberReport;
import java.util.ArrayList;
import java.util.List;

/** Reduces a member's report to the lines of {@link EtcdCheck.Facts}, which are stored in histories. */
final class ObservedMember {

    private final MemberReport report;
    private final List<CheckFact> facts = new ArrayList<>();

    private ObservedMember(MemberReport report) {
        this.report = report;
    }

    static List<CheckFact> facts(MemberReport report) {
        var member = new ObservedMember(report);
        member.alarms();
        member.voters();
        if (report.responds() && !report.members().isEmpty()) {
            member.responding();
        } else {
            member.silent(report.responds() ? "members" : "status");
        }
        return member.facts;
    }

    private void alarms() {
        report.status().alarmTypes().stream().findFirst().ifPresent(type -> add("alarm", type));
        report.status().alarms().stream()
                .filter(alarm -> alarm.type().equals(EtcdAlarm.CORRUPT)
                        && !alarm.memberId().equals("0"))
                .forEach(alarm -> add("corruptMembers", alarm.memberId()));
    }

    private void voters() {
        var voters = report.voters();
        if (voters.health() == Health.UNHEALTHY) {
            add("wrongVoters", voters.reason());
        } else if (voters.health() == Health.UNKNOWN) {
            add("unknownVoters", voters.reason());
        }
    }

    private void responding() {
        var status = report.status();
        add(
                "status",
                status.clusterId(),
                status.memberId(),
                status.leaderId(),
                Long.toString(status.position().index()),
                Long.toString(status.bytes()),
                Long.toString(status.bytesInUse()),
                Long.toString(report.space().quotaBytes()));
        report.members().forEach(this::listed);
        report.members().stream()
                .filter(member -> member.name().isEmpty())
                .forEach(member -> add("unstartedMembers", member.peerUrl()));
        report.connectedPeers().forEach(id -> add("peers", id));
        if (!report.value("failed.metrics").isEmpty()) {
            add(CheckFact.UNKNOWN, "etcd", report.whyNoResult("metrics"));
        }
    }

    /** After a refused connection, etcd is stopped or starting, which the kubelet check reports. */
    private void silent(String request) {
        if (!report.refused(request)) {
            add(CheckFact.UNKNOWN, "etcd", report.whyNoResult(request));
        }
        report.storedMembers().forEach(this::listed);
    }

    private void listed(ListEntry member) {
        add("members", member.id(), member.name(), member.peerUrl(), member.learner() ? "learner" : "voter");
    }

    private void add(String component, String... values) {
        facts.add(CheckFact.of("etcd." + component, values));
    }
}
