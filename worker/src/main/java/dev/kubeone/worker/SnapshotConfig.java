package dev.kubeone.worker;

import dev.kubeone.activities.snapshots.S3Snapshots;
import dev.kubeone.activities.snapshots.SerializedSnapshots;
import dev.kubeone.activities.snapshots.SnapshotDirectory;
import dev.kubeone.steps.snapshots.SnapshotStore;
import dev.kubeone.workflows.stores.S3Options;
import dev.kubeone.workflows.stores.StoreLocation;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Where the worker keeps snapshots of etcd.
 *
 * @param folder the folder, if it is one
 * @param s3 the bucket, if it is one
 */
record SnapshotConfig(Optional<Path> folder, Optional<S3Options> s3) {

    /**
     * KUBEONE_SNAPSHOTS names the place, see {@link StoreLocation}; by default it is the state folder.
     *
     * @throws IllegalArgumentException that names the variable whose value is not understood
     */
    static SnapshotConfig from(Map<String, String> environment, Path state) {
        return StoreLocation.named("KUBEONE_SNAPSHOTS", environment)
                .map(place -> new SnapshotConfig(place.folder(), place.s3()))
                .orElseGet(() -> new SnapshotConfig(Optional.of(state.resolve("snapshots")), Optional.empty()));
    }

    SnapshotStore store() {
        return new SerializedSnapshots(
                s3.<SnapshotStore>map(S3Snapshots::new).orElseGet(() -> new SnapshotDirectory(folder.orElseThrow())));
    }
}
