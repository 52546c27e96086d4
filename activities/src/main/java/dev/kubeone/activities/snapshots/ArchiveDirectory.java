package dev.kubeone.activities.snapshots;

import static dev.kubeone.activities.snapshots.SnapshotDirectory.ownerOnly;
import static dev.kubeone.activities.snapshots.SnapshotDirectory.using;
import static dev.kubeone.activities.snapshots.SnapshotFiles.safe;

import dev.kubeone.steps.snapshots.SnapshotStore.Content;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Stores the files of backups in a directory on the worker. */
public final class ArchiveDirectory implements ArchiveFiles {

    private static final String PART = ".part";

    private final Path snapshots;
    private final Path root;

    /** @param snapshots the directory of the snapshot store */
    public ArchiveDirectory(Path snapshots) {
        this.snapshots = snapshots;
        this.root = snapshots.resolve(DIRECTORY);
    }

    @Override
    public String place(String cluster, String file) {
        return path(cluster, file).toString();
    }

    @Override
    public List<String> clusters() {
        return using("list backups", () -> names(root));
    }

    @Override
    public List<String> list(String cluster) {
        return using("list backups", () -> names(root.resolve(safe(cluster))));
    }

    @Override
    public <T> Optional<T> read(String cluster, String file, Reader<T> reader) {
        return using("read " + place(cluster, file), () -> {
            try (var content = new BufferedInputStream(Files.newInputStream(path(cluster, file)))) {
                return Optional.of(reader.read(content));
            } catch (NoSuchFileException missing) {
                return Optional.empty();
            }
        });
    }

    @Override
    public void write(String cluster, String file, Content content) {
        using("store " + place(cluster, file), () -> {
            var directory = root.resolve(safe(cluster));
            for (var each : List.of(snapshots, root, directory)) {
                ownerOnly(each);
            }
            removeAbandoned(directory);
            var part = directory.resolve(UUID.randomUUID() + PART);
            try {
                SnapshotDirectory.write(part, content);
                return Files.move(part, path(cluster, file), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(part);
            }
        });
    }

    @Override
    public void delete(String cluster, String file) {
        using("delete " + place(cluster, file), () -> Files.deleteIfExists(path(cluster, file)));
    }

    private static void removeAbandoned(Path directory) throws IOException {
        var before = Instant.now().minus(ABANDONED).toEpochMilli();
        for (var name : names(directory)) {
            var file = directory.resolve(name);
            if (name.endsWith(PART) && file.toFile().lastModified() < before) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static List<String> names(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    private Path path(String cluster, String file) {
        return root.resolve(safe(cluster)).resolve(safe(file));
    }
}
