package dev.kubeone.client.text;

import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.etcd.EtcdSpace;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.health.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats the state of etcd. */
public record EtcdText(EtcdStatus status) {

    public List<String> lines(Colors ink) {
        var lines = new ArrayList<>(List.of(headline(ink)));
        status.unreachable().forEach(failure -> lines.add(failure.sentence()));
        lines.add("");
        lines.addAll(table().lines());
        var advice = advice();
        if (!advice.isEmpty()) {
            lines.add("");
            lines.addAll(advice);
        }
        return lines;
    }

    private String headline(Colors ink) {
        var voters = status.voters();
        var state = switch (status.health()) {
            case HEALTHY -> ink.good("etcd is healthy");
            case UNKNOWN -> ink.attention("etcd health unknown");
            case UNHEALTHY ->
                ink.bad(status.quorum() == EtcdStatus.Quorum.LOST ? "etcd has lost quorum" : "etcd is unhealthy");
        };
        var responding =
                voters.stream().filter(member -> !member.version().isEmpty()).count();
        return status.cluster() + ": " + state
                + (voters.isEmpty()
                        ? "; no member responds"
                        : "; members responding: " + responding + " of " + voters.size() + ", quorum: "
                                + status.majority());
    }

    private Table table() {
        var table = new Table("MEMBER", "ID", "ROLE", "VERSION", "SIZE", "IN USE", "QUOTA", "TERM", "INDEX", "STATUS");
        for (var member : status.members()) {
            var space = member.space();
            table.row(
                    cell(member.name()),
                    cell(member.id()),
                    cell(member.role()),
                    cell(member.version()),
                    size(space.bytes()),
                    size(space.bytesInUse()),
                    space.quotaBytes() == 0 ? "-" : space.percent() + "% of " + size(space.quotaBytes()),
                    number(member.raftTerm()),
                    number(member.raftIndex()),
                    cell(condition(member.condition())));
        }
        return table;
    }

    private List<String> advice() {
        var lines = new ArrayList<String>();
        status.alarms().forEach(alarm -> lines.add("Alarm: " + cell(alarm.sentence())));
        if (!status.wrongVoters().isEmpty()) {
            lines.add("The raft voters on " + String.join(", ", status.wrongVoters())
                    + " differ from the member list, so etcd can lose acknowledged writes.");
            lines.add("To repair this, " + EtcdStatus.VOTERS_REMEDY);
        } else if (status.quorum() == EtcdStatus.Quorum.LOST) {
            lines.add("Start the missing members. If they are gone for good, run: kubeone-client etcd recover");
        } else if (status.raised(EtcdAlarm.CORRUPT)) {
            lines.add(
                    "Replace the corrupt member or restore a backup, then run: kubeone-client etcd disarm --all --force");
        } else if (status.raised(EtcdAlarm.NOSPACE)) {
            lines.add("etcd is read-only. To free space and disarm the alarm, run: kubeone-client apply");
        } else if (status.members().stream()
                .anyMatch(member -> member.space().percent() >= EtcdSpace.NEARLY_FULL_PERCENT)) {
            lines.add(
                    "etcd becomes read-only at its quota. To free space, run: kubeone-client etcd defragment --all --compact");
        }
        return lines;
    }

    private static String condition(Condition condition) {
        var word = condition.health().name().toLowerCase(Locale.ROOT);
        return condition.reason().isEmpty() ? word : word + " (" + condition.reason() + ")";
    }

    private static String size(long bytes) {
        return bytes == 0 ? "-" : EtcdSpace.text(bytes);
    }

    private static String number(long value) {
        return value == 0 ? "-" : String.valueOf(value);
    }

    private static String cell(String value) {
        return value.isEmpty() ? "-" : value.replaceAll("\\p{Cntrl}+", " ");
    }
}
