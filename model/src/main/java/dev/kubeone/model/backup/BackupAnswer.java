package dev.kubeone.model.backup;

import java.util.List;

/**
 * The result of a {@link BackupRequest}.
 *
 * @param backups all backups for LIST, otherwise the one that was acted on, if any
 * @param recipients the operators' public keys for which new backups are encrypted
 * @param detail the backup's location, or what a verification found
 * @param sha256 the digest of the file that the worker sent, or ""
 */
public record BackupAnswer(List<Backup> backups, List<String> recipients, String detail, String sha256) {

    public BackupAnswer {
        backups = List.copyOf(backups);
        recipients = List.copyOf(recipients);
    }

    public static BackupAnswer of(Backup backup, String detail) {
        return new BackupAnswer(List.of(backup), List.of(), detail, "");
    }

    public Backup backup() {
        return backups.get(0);
    }
}
