package dev.kubeone.activities.snapshots;

import dev.kubeone.steps.snapshots.SnapshotStore.Content;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The files of backups, stored next to the snapshots as {@code _backups/<cluster>/<file>}. Every method throws {@code
 * OperatorException} if the store is unavailable.
 */
public interface ArchiveFiles {

    /** No cluster can have this name, so the snapshot store ignores it. */
    String DIRECTORY = "_backups";

    /** Workers write concurrently, so only an incomplete file of this age is known to be abandoned. */
    Duration ABANDONED = Duration.ofDays(1);

    String place(String cluster, String file);

    List<String> clusters();

    List<String> list(String cluster);

    /** Returns empty if the file does not exist. */
    <T> Optional<T> read(String cluster, String file, Reader<T> reader);

    /** Creates or replaces a file atomically. If {@code content} throws, the store is unchanged. */
    void write(String cluster, String file, Content content);

    void delete(String cluster, String file);

    /** Consumes a file. */
    @FunctionalInterface
    interface Reader<T> {
        T read(InputStream file) throws IOException;
    }
}
