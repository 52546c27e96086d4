package dev.kubeone.activities.backup;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.sealing.age.AgeHeader;
import dev.kubeone.sealing.age.AgeInput;
import dev.kubeone.sealing.age.AgeOutput;
import dev.kubeone.steps.snapshots.BackupContents;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.steps.snapshots.ForeignSnapshot;
import dev.kubeone.workflows.backup.DigestedOutput;
import java.util.List;
import java.util.Map;

/** Stores a file of {@code etcdctl snapshot save} as an archive. Storing it again is harmless. */
record SnapshotImport(EncryptedBackups store, List<String> recipients) {

    /**
     * An archive begins with its metadata, which is known only at the end of the snapshot. Until then, the snapshot is in the store
     * under a key that only this call has.
     *
     * @param known has the name, and the digest unless that is ""
     */
    Backup run(Backup known, BackupStore.Content content) {
        var files = store.files();
        var upload = known.name() + ".upload";
        var key = AgeHeader.newFileKey();
        var backup = known.toBuilder().recipients(recipients);
        files.write(known.cluster(), upload, file -> {
            var encrypted = new AgeOutput(file, key);
            var digested = new DigestedOutput(encrypted);
            ForeignSnapshot.copy(content, digested).addedTo(backup);
            backup.sha256(known.sha256().isEmpty() ? digested.sha256() : known.sha256());
            encrypted.finish();
        });
        try {
            return store.keep(
                    new BackupContents(backup.build(), "", Map.of()),
                    sink -> files.read(known.cluster(), upload, file -> new AgeInput(file, key).transferTo(sink)));
        } finally {
            files.delete(known.cluster(), upload);
        }
    }
}
