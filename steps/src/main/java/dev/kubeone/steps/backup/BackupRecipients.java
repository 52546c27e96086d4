package dev.kubeone.steps.backup;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupKeyOffer;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.record.ClusterRecord;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.record.ObservedRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The operators' keys for the backups of a run.
 *
 * @param stored those that the worker knows for the cluster's name
 */
public record BackupRecipients(List<String> stored) {

    /** The requester's key is the last resort, so that a second operator adds none. */
    public static List<String> of(ClusterView view) {
        return Stream.of(
                        view.manifest().backupRecipients(),
                        new ObservedRecord(view)
                                .record()
                                .map(ClusterRecord::recipients)
                                .orElse(List.of()),
                        view.inspected(BackupRecipients.class)
                                .map(BackupRecipients::stored)
                                .orElse(List.of()),
                        view.options(BackupKeyOffer.class).offeredRecipients())
                .filter(keys -> !keys.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** Returns why a backup does not count, if no operator's key decrypts it. */
    public static Optional<Failure> missing(Backup backup) {
        return Optional.of(backup)
                .filter(Backup::onlyForWorker)
                .map(any -> new Failure(
                        FailureKind.CREDENTIALS,
                        "encrypt backup " + backup.name() + " for an operator",
                        backup.cluster(),
                        "the cluster has no backup key, so only the worker's key decrypts the archive",
                        "set a key, which then also decrypts this archive: kubeone-client backup create "
                                + backup.cluster()));
    }
}
