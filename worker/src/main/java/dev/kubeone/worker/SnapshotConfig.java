package dev.kubeone.worker;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.snapshots.ArchiveDirectory;
import dev.kubeone.activities.snapshots.S3Snapshots;
import dev.kubeone.activities.snapshots.SerializedSnapshots;
import dev.kubeone.activities.snapshots.SnapshotDirectory;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.steps.snapshots.SnapshotStore;
import dev.kubeone.workflows.stores.S3Options;
import dev.kubeone.workflows.stores.StoreLocation;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The location of etcd snapshots. Exactly one component is present. */
record SnapshotConfig(Optional<Path> folder, Optional<S3Options> s3) {

    /**
     * Reads KUBEONE_SNAPSHOTS; see {@link StoreLocation}. The default is in the state directory.
     *
     * @throws IllegalArgumentException if a variable has an invalid value
     */
    static SnapshotConfig from(Map<String, String> environment, Path state) {
        return StoreLocation.named("KUBEONE_SNAPSHOTS", environment)
                .map(place -> new SnapshotConfig(place.folder(), place.s3()))
                .orElseGet(() -> new SnapshotConfig(Optional.of(state.resolve("snapshots")), Optional.empty()));
    }

    EncryptedBackups backups(SnapshotStore snapshots, WorkerKey key) {
        var files = s3.map(options -> new S3Snapshots(options).archives())
                .orElseGet(() -> new ArchiveDirectory(folder.orElseThrow()));
        return new EncryptedBackups(files, snapshots, key);
    }

    SnapshotStore store() {
        return new SerializedSnapshots(
                s3.<SnapshotStore>map(S3Snapshots::new).orElseGet(() -> new SnapshotDirectory(folder.orElseThrow())));
    }
}
