package dev.kubeone.steps.snapshots;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * A cluster's encrypted backups. Memory use does not depend on the size of a snapshot.
 *
 * <p>Every method throws {@link OperatorException} if the store is unavailable. Methods that read an archive throw it
 * with the kind CREDENTIALS if the worker's key cannot decrypt the archive, and REFUSED_BY_GUARD if the archive is
 * corrupt or truncated.
 */
public interface BackupStore {

    /** The name that selects the newest backup. */
    String LATEST = "latest";

    /** The source of a snapshot's content. */
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream sink) throws IOException;
    }

    /** Returns the clusters that may have backups. */
    List<String> clusters();

    /** Returns the backups of a cluster, newest first. */
    List<Backup> list(String cluster);

    /**
     * Returns the backup with this name, or the newest one for {@link #LATEST}.
     *
     * @throws OperatorException of kind USAGE if there is none
     */
    default Backup find(String cluster, String name) {
        return list(cluster).stream()
                .filter(backup -> name.equals(LATEST) || backup.name().equals(name))
                .findFirst()
                .orElseThrow(() -> FailureKind.USAGE.error(
                        "find the backup",
                        cluster,
                        name.equals(LATEST) ? "the cluster has no backups" : "there is no backup named " + name,
                        "list the backups: kubeone-client backup list " + cluster));
    }

    /** Returns the location of a backup for display to an operator. */
    String place(Backup backup);

    /** Reads the whole backup and verifies it against its metadata. */
    void check(Backup backup);

    /** Reads the manifest and the small files, without reading the snapshot. */
    BackupContents contents(Backup backup);

    /** Streams the decrypted snapshot. If the backup is damaged, the sink may receive a part before this throws. */
    void snapshot(Backup backup, OutputStream sink);

    /**
     * Encrypts a backup for the worker, its own recipients and the {@link #recipients}, stores it, and checks it by reading it back. It is
     * listed only after that. Its recipients then also get the earlier backups that only the worker could decrypt.
     *
     * @return the metadata as stored
     */
    Backup keep(BackupContents contents, Content snapshot);

    /** Returns the operators' public keys that were set for a cluster without a record, until a run moves them into one. */
    List<String> recipients(String cluster);

    /** Records {@link Backup#verifiedAtMs}. */
    void verified(Backup backup, long atMs);

    void delete(Backup backup);
}
