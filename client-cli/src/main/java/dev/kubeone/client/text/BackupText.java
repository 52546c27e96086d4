package dev.kubeone.client.text;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats backups. */
public final class BackupText {

    private static final double MIB = 1024 * 1024;

    private BackupText() {}

    public static List<String> table(List<Backup> backups, long nowMs) {
        var table = new Table("NAME", "TYPE", "AGE", "KUBERNETES", "REVISION", "SIZE", "VERIFIED");
        backups.forEach(backup -> table.row(
                backup.name(),
                type(backup),
                Durations.whole(nowMs - backup.takenAtMs()),
                backup.revision() == 0 ? "-" : backup.kubernetesVersion(),
                backup.revision() == 0 ? "-" : Long.toString(backup.revision()),
                size(backup.bytes()),
                UtcTime.text(backup.verifiedAtMs())));
        return table.lines();
    }

    public static List<String> details(Backup backup) {
        return new Table("Backup:", backup.name())
                .row("Cluster:", backup.cluster() + " at " + backup.endpoint())
                .row("Taken:", UtcTime.text(backup.takenAtMs()) + " from " + backup.member())
                .row("Versions:", "Kubernetes " + backup.kubernetesVersion() + ", etcd " + backup.etcdVersion())
                .row("Snapshot:", "revision " + backup.revision() + ", " + size(backup.bytes()))
                .row(
                        "Control planes:",
                        backup.controlPlanes().stream()
                                .map(host -> host.name() + " (" + host.address() + ")")
                                .collect(Collectors.joining(", ")))
                .lines();
    }

    /** Returns the line for the status of a cluster. */
    public static String status(BackupStatus status, long nowMs) {
        if (!status.error().isEmpty()) {
            return "Could not check the backups: " + status.error();
        }
        if (status.latestTakenAtMs() == 0) {
            return "Backups: none in this worker's store. To take one: kubeone-client backup create";
        }
        return "Backups: the latest is " + Durations.whole(nowMs - status.latestTakenAtMs()) + " old; "
                + (status.verifiedTakenAtMs() == 0
                        ? "none is verified. To verify it: kubeone-client backup verify"
                        : "the last verified one is " + Durations.whole(nowMs - status.verifiedTakenAtMs()) + " old.");
    }

    public static String size(long bytes) {
        return bytes < 1024 * MIB
                ? String.format(Locale.ROOT, "%.1f MiB", bytes / MIB)
                : String.format(Locale.ROOT, "%.1f GiB", bytes / MIB / 1024);
    }

    private static String type(Backup backup) {
        if (!backup.full()) {
            return backup.origin().equals(Backup.OF_HOST) ? "host" : "snapshot";
        }
        if (backup.automatic()) {
            return "automatic";
        }
        return backup.precedesRestore() ? "pre-restore" : backup.scheduled() ? "scheduled" : "manual";
    }

    /** Lists the backups in the store together with the snapshots that only hosts have, newest first. */
    public static List<String> list(String cluster, BackupAnswer found, List<Backup> onHosts, long nowMs) {
        var stored = found.backups().stream().map(Backup::name).toList();
        var all = Stream.concat(
                        found.backups().stream(), onHosts.stream().filter(each -> !stored.contains(each.name())))
                .sorted(Comparator.comparingLong(Backup::takenAtMs).reversed())
                .toList();
        var lines = new ArrayList<>(
                all.isEmpty()
                        ? List.of(cluster
                                + " has no backups in this worker's store. To take one: kubeone-client backup create")
                        : table(all, nowMs));
        if (!found.recipients().isEmpty()) {
            lines.addAll(List.of("", "New backups are encrypted for " + String.join(", ", found.recipients()) + "."));
        }
        return lines;
    }
}
