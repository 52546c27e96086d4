package dev.kubeone.activities.snapshots;

import dev.kubeone.transfer.stores.FileStore;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The files of backups, stored as {@code _backups/<cluster>/<file>}. Every method throws {@code
 * OperatorException} if the store is unavailable.
 */
public record ArchiveFiles(FileStore store) {
    /** No cluster can have this name, and earlier releases stored snapshots under the cluster's. */
    private static final String DIRECTORY = "_backups/";

    /** Workers write concurrently, so only an incomplete file of this age is known to be abandoned. */
    public static final Duration ABANDONED = Duration.ofDays(1);

    public String place(String cluster, String file) {
        return store.place(path(cluster, file));
    }

    public List<String> clusters() {
        return store.using("list backups", () -> store.directories(DIRECTORY));
    }

    public List<String> list(String cluster) {
        return store.using(
                "list backups", () -> List.copyOf(store.files(path(cluster, "")).keySet()));
    }

    /** Returns empty if the file does not exist. */
    public <T> Optional<T> read(String cluster, String file, FileStore.Reader<T> reader) {
        return store.using("read " + place(cluster, file), () -> {
            try {
                return Optional.of(store.read(path(cluster, file), reader));
            } catch (NoSuchFileException missing) {
                return Optional.empty();
            }
        });
    }

    /** Creates or replaces a file atomically. If {@code content} throws, the store is unchanged. */
    public void write(String cluster, String file, FileStore.Writer content) {
        store.using("store " + place(cluster, file), () -> {
            store.removeIncomplete(path(cluster, ""), Instant.now().minus(ABANDONED));
            store.write(path(cluster, file), content);
            return file;
        });
    }

    public void delete(String cluster, String file) {
        store.using("delete " + place(cluster, file), () -> {
            store.delete(path(cluster, file));
            return file;
        });
    }

    private static String path(String cluster, String file) {
        return DIRECTORY + safe(cluster) + "/" + safe(file);
    }

    /** Sanitizes a name to prevent path traversal. */
    public static String safe(String name) {
        return name.replaceAll("[^A-Za-z0-9._-]", "-").replaceFirst("^\\.", "-");
    }
}
