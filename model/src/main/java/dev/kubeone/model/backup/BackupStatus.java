package dev.kubeone.model.backup;

import java.util.List;
import java.util.stream.Stream;

/**
 * How recent the full backups are that an operator's key decrypts. Times are when a backup was taken, in epoch milliseconds, or 0 if there is
 * none.
 *
 * @param error why the store could not be checked, or ""
 */
public record BackupStatus(long latestTakenAtMs, long verifiedTakenAtMs, String error) {

    public static BackupStatus of(List<Backup> backups) {
        var full = backups.stream()
                .filter(backup -> backup.full() && !backup.onlyForWorker())
                .toList();
        return new BackupStatus(
                newest(full.stream()), newest(full.stream().filter(backup -> backup.verifiedAtMs() > 0)), "");
    }

    public static BackupStatus unknown(String why) {
        return new BackupStatus(0, 0, why);
    }

    private static long newest(Stream<Backup> backups) {
        return backups.mapToLong(Backup::takenAtMs).max().orElse(0);
    }
}
