package dev.kubeone.workflows.payloads;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stores payloads in a directory that the client and the worker share, for example on the same machine. Only the owner
 * can read the files, because they contain the same data as histories.
 */
public final class PayloadDirectory implements PayloadStore {
    private static final String NEXT =
            "free up disk space or correct KUBEONE_PAYLOADS, which must be the same directory for clients and workers, then retry";

    private final Path folder;

    public PayloadDirectory(Path folder) {
        this.folder = folder;
    }

    @Override
    public void put(Key key, byte[] bytes) {
        var file = file(key);
        try {
            if (Files.exists(file)) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
                return;
            }
            Files.createDirectories(
                    file.getParent(),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            write(file, bytes);
        } catch (IOException e) {
            throw failure("store a payload of " + bytes.length + " bytes", e);
        }
    }

    private static void write(Path file, byte[] bytes) throws IOException {
        var fresh = Files.createTempFile(file.getParent(), ".", ".new");
        try {
            Files.write(fresh, bytes);
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    @Override
    public byte[] get(Key key) {
        try {
            return Files.readAllBytes(file(key));
        } catch (IOException e) {
            throw failure("read a payload of " + key.owner(), e);
        }
    }

    @Override
    public List<String> owners() {
        return names(folder).stream()
                .map(name -> URLDecoder.decode(name, StandardCharsets.UTF_8))
                .toList();
    }

    @Override
    public List<Kept> of(String owner) {
        return names(folder(owner)).stream()
                .map(name -> new Key(owner, name))
                .map(key -> new Kept(key, putAt(key)))
                .toList();
    }

    private Instant putAt(Key key) {
        try {
            return Files.getLastModifiedTime(file(key)).toInstant();
        } catch (IOException e) {
            throw failure("inspect a payload of " + key.owner(), e);
        }
    }

    @Override
    public void remove(Key key) {
        try {
            Files.deleteIfExists(file(key));
        } catch (IOException e) {
            throw failure("remove a payload of " + key.owner(), e);
        }
    }

    private List<String> names(Path of) {
        try (Stream<Path> entries = Files.list(of)) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (IOException e) {
            throw failure("list payloads", e);
        }
    }

    private Path folder(String owner) {
        return folder.resolve(URLEncoder.encode(owner, StandardCharsets.UTF_8).replace(".", "%2E"));
    }

    private Path file(Key key) {
        return folder(key.owner()).resolve(key.sha256());
    }

    private OperatorException failure(String what, IOException e) {
        var reason = e instanceof NoSuchFileException
                ? "the file does not exist"
                : e instanceof FileSystemException system && system.getReason() != null
                        ? system.getReason()
                        : String.valueOf(e.getMessage());
        return new OperatorException(new Failure(FailureKind.RUNTIME, what, folder.toString(), reason, NEXT), e);
    }
}
