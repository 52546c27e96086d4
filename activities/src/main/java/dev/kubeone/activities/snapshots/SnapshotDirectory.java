package dev.kubeone.activities.snapshots;

import static dev.kubeone.activities.snapshots.SnapshotFiles.CONTENT;
import static dev.kubeone.activities.snapshots.SnapshotFiles.RECORD;
import static dev.kubeone.activities.snapshots.SnapshotFiles.safe;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.snapshots.Snapshot;
import dev.kubeone.steps.snapshots.SnapshotStore;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Stores snapshots on the worker as {@code <directory>/<cluster>/<name>.db}, each with a metadata record. */
public final class SnapshotDirectory implements SnapshotStore {
    private final Path folder;

    public SnapshotDirectory(Path folder) {
        this.folder = folder;
    }

    @Override
    public String place(String cluster, String name) {
        return file(cluster, name, CONTENT).toString();
    }

    @Override
    public void keep(Snapshot snapshot, Content content) {
        var file = file(snapshot.cluster(), snapshot.name(), CONTENT);
        using("store the snapshot " + file, () -> {
            ownerOnly(folder);
            var own = Objects.requireNonNull(file.getParent(), "the snapshot has no parent directory");
            ownerOnly(own);
            removeIncomplete(own);
            var fresh = file.resolveSibling(file.getFileName() + ".part");
            write(fresh, content);
            Digests.require(snapshot, sink -> Files.copy(fresh, sink), file.toString());
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            record(snapshot);
            return file;
        });
    }

    @Override
    public List<Snapshot> list(String cluster) {
        return using("list snapshots", () -> {
            try (Stream<Path> files = Files.list(folder.resolve(safe(cluster)))) {
                return files.filter(file -> file.toString().endsWith(RECORD))
                        .map(SnapshotDirectory::read)
                        .sorted(Comparator.comparing(Snapshot::name).reversed())
                        .toList();
            } catch (NoSuchFileException e) {
                return List.of();
            }
        });
    }

    @Override
    public void read(Snapshot snapshot, OutputStream sink) {
        var file = file(snapshot.cluster(), snapshot.name(), CONTENT);
        using("read the snapshot " + file, () -> Files.copy(file, sink));
    }

    /** Deletes the record first, so that a listed snapshot always has content. */
    @Override
    public void delete(Snapshot snapshot) {
        using("delete an old snapshot", () -> {
            Files.deleteIfExists(file(snapshot.cluster(), snapshot.name(), RECORD));
            return Files.deleteIfExists(file(snapshot.cluster(), snapshot.name(), CONTENT));
        });
    }

    static void write(Path file, Content content) throws IOException {
        Files.deleteIfExists(file);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (var sink = Files.newOutputStream(file, StandardOpenOption.WRITE)) {
            content.writeTo(sink);
        }
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    private void record(Snapshot snapshot) throws IOException {
        var file = file(snapshot.cluster(), snapshot.name(), RECORD);
        var fresh = file.resolveSibling(file.getFileName() + ".part");
        write(fresh, sink -> sink.write(SnapshotFiles.toRecord(snapshot)));
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Removes what dead workers left behind: partial files, and content without a record. */
    private static void removeIncomplete(Path cluster) throws IOException {
        try (Stream<Path> files = Files.list(cluster)) {
            for (var file : files.toList()) {
                var name = file.getFileName().toString();
                var orphan =
                        name.endsWith(CONTENT) && !Files.exists(file.resolveSibling(name.replace(CONTENT, RECORD)));
                if (orphan || name.endsWith(".part")) {
                    Files.delete(file);
                }
            }
        }
    }

    static void ownerOnly(Path folder) throws IOException {
        Files.createDirectories(folder);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    }

    private static Snapshot read(Path record) {
        try {
            return SnapshotFiles.fromRecord(Files.readAllBytes(record));
        } catch (IOException e) {
            throw new UncheckedIOException(record.toString(), e);
        }
    }

    private Path file(String cluster, String name, String ending) {
        return folder.resolve(safe(cluster)).resolve(safe(name) + ending);
    }

    static <T> T using(String what, Work<T> work) {
        try {
            return work.run();
        } catch (IOException | UncheckedIOException e) {
            throw new OperatorException(
                    new Failure(
                            FailureKind.RUNTIME,
                            what,
                            "the worker",
                            e.getClass().getSimpleName() + ": " + e.getMessage(),
                            "check the disk and the permissions of the worker's state directory"),
                    e);
        }
    }

    interface Work<T> {
        T run() throws IOException;
    }
}
