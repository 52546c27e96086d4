package dev.kubeone.transfer.stores;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Stores files in a directory. Only the owner can read them.
 *
 * @param exclusive whether directories that already exist are restricted to the owner too
 * @param where the subject of an error
 * @param next the advice in an error
 */
public record DirectoryStore(Path root, boolean exclusive, String where, String next) implements FileStore {
    private static final String PART = ".part";
    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rwx------");

    /** Returns the store of a worker's snapshots and backups. */
    public static DirectoryStore ofWorker(Path root) {
        return new DirectoryStore(
                root, true, "the worker", "check the disk and the permissions of the worker's state directory");
    }

    @Override
    public String place(String path) {
        return root.resolve(path).toString();
    }

    @Override
    public List<String> directories(String directory) throws IOException {
        return names(directory).stream()
                .filter(name -> !name.startsWith(".") && Files.isDirectory(root.resolve(directory + name)))
                .toList();
    }

    @Override
    public SortedMap<String, Instant> files(String directory) throws IOException {
        return times(directory, name -> !name.startsWith(".") && !name.endsWith(PART));
    }

    @Override
    public <T> T read(String path, Reader<T> reader) throws IOException {
        try (var content = new BufferedInputStream(Files.newInputStream(root.resolve(path)))) {
            return reader.read(content);
        }
    }

    @Override
    public void write(String path, Writer writer) throws IOException {
        var file = root.resolve(path);
        var directory = Objects.requireNonNull(file.getParent());
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(OWNER));
        }
        for (var each = directory; exclusive && each != null && each.startsWith(root); each = each.getParent()) {
            Files.setPosixFilePermissions(each, OWNER);
        }
        // A temporary file has mode 0600.
        var part = Files.createTempFile(directory, ".", PART);
        try {
            try (var sink = Files.newOutputStream(part, StandardOpenOption.WRITE)) {
                writer.writeTo(sink);
            }
            try (var channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    @Override
    public boolean refresh(String path, Instant after) throws IOException {
        try {
            Files.setLastModifiedTime(root.resolve(path), FileTime.from(Instant.now()));
            return true;
        } catch (NoSuchFileException none) {
            return false;
        }
    }

    @Override
    public void delete(String path) throws IOException {
        Files.deleteIfExists(root.resolve(path));
    }

    @Override
    public void removeIncomplete(String directory, Instant before) throws IOException {
        for (var part : times(directory, name -> name.endsWith(PART)).entrySet()) {
            if (part.getValue().isBefore(before)) {
                delete(directory + part.getKey());
            }
        }
    }

    @Override
    public <T> T using(String what, Work<T> work) {
        try {
            return work.run();
        } catch (IOException | UncheckedIOException e) {
            var why = e instanceof NotDirectoryException || e instanceof FileAlreadyExistsException
                    ? e.getMessage() + " is not a directory"
                    : FileFault.why(e);
            throw FailureKind.RUNTIME.error(what, where, why, next, e);
        }
    }

    private SortedMap<String, Instant> times(String directory, Predicate<String> wanted) throws IOException {
        var times = new TreeMap<String, Instant>();
        for (var name : names(directory).stream().filter(wanted).toList()) {
            try {
                times.put(
                        name,
                        Files.getLastModifiedTime(root.resolve(directory + name))
                                .toInstant());
            } catch (NoSuchFileException removed) {
                // Another process has renamed or deleted it since it was listed.
            }
        }
        return times;
    }

    private List<String> names(String directory) throws IOException {
        try (var files = Files.list(root.resolve(directory))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }
}
