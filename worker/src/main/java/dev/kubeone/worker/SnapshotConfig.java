package dev.kubeone.worker;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.record.ClusterStore;
import dev.kubeone.activities.snapshots.ArchiveFiles;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.transfer.stores.DirectoryStore;
import dev.kubeone.transfer.stores.FileStore;
import dev.kubeone.transfer.stores.S3Options;
import dev.kubeone.transfer.stores.S3Store;
import dev.kubeone.transfer.stores.StoreLocation;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The location of backups. Exactly one component is present. */
record SnapshotConfig(Optional<Path> folder, Optional<S3Options> s3) {
    private static final String VARIABLE = "KUBEONE_SNAPSHOTS";

    /**
     * Reads KUBEONE_SNAPSHOTS; see {@link StoreLocation}. The default is in the state directory.
     *
     * @throws IllegalArgumentException if a variable has an invalid value
     */
    static SnapshotConfig from(Map<String, String> environment, Path state) {
        return StoreLocation.named(VARIABLE, environment)
                .map(place -> new SnapshotConfig(place.folder(), place.s3()))
                .orElseGet(() -> new SnapshotConfig(Optional.of(state.resolve("snapshots")), Optional.empty()));
    }

    EncryptedBackups backups(WorkerKey key) {
        return new EncryptedBackups(new ArchiveFiles(files()), key);
    }

    ClusterStore clusters(WorkerKey key, String taskQueue) {
        return new ClusterStore(files(), key, taskQueue);
    }

    private FileStore files() {
        return s3.<FileStore>map(options -> new S3Store(options, VARIABLE))
                .orElseGet(() -> DirectoryStore.ofWorker(folder.orElseThrow()));
    }
}
