package dev.kubeone.worker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks which of the workers that share a state directory are alive. Each worker locks a file named after its Temporal
 * identity. The lock is released however the process exits, so a worker whose lock can be acquired is dead.
 */
final class WorkerLiveness implements AutoCloseable {
    private static final String UNLOCKED = ".";

    private final Path folder;
    private final String identity;
    private final FileChannel mine;
    private final Map<String, FileChannel> dead = new TreeMap<>();

    private WorkerLiveness(Path folder, String identity) throws IOException {
        this.folder = folder;
        this.identity = identity;
        // Rename the file only after locking it. Otherwise, another worker could consider this one dead.
        var unlocked = folder.resolve(UNLOCKED + identity);
        this.mine = FileChannel.open(unlocked, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        mine.lock();
        Files.move(unlocked, folder.resolve(identity));
    }

    /** @throws UncheckedIOException if the directory is not writable */
    static WorkerLiveness in(Path folder) {
        // Process IDs are reused, in containers on every start.
        var process = ManagementFactory.getRuntimeMXBean().getName().replace('/', '_');
        try {
            Files.createDirectories(folder);
            return new WorkerLiveness(
                    folder, process + "-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX));
        } catch (IOException cause) {
            throw new UncheckedIOException("could not register this worker in " + folder, cause);
        }
    }

    /** Returns an identity that is never reused, such as {@code 4711@host-mgx1k2}. */
    String identity() {
        return identity;
    }

    /**
     * Returns the dead workers that are not yet {@linkplain #forget forgotten}. Each is reported to only one live
     * worker.
     */
    Set<String> dead() throws IOException {
        try (var files = Files.newDirectoryStream(folder, file -> !dead.containsKey(name(file)))) {
            for (var file : files) {
                if (!name(file).equals(identity) && !name(file).startsWith(UNLOCKED)) {
                    examine(file);
                }
            }
        }
        return Set.copyOf(dead.keySet());
    }

    private void examine(Path file) throws IOException {
        var channel = FileChannel.open(file, StandardOpenOption.WRITE);
        if (channel.tryLock() == null) {
            channel.close();
        } else {
            dead.put(name(file), channel);
        }
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    /** Removes a dead worker's record after its activities have been released. */
    void forget(String worker) throws IOException {
        Files.deleteIfExists(folder.resolve(worker));
        var lock = dead.remove(worker);
        if (lock != null) {
            lock.close();
        }
    }

    /** Releases the lock, which signals to other workers that this one has stopped. */
    @Override
    public void close() {
        try {
            mine.close();
            for (var channel : dead.values()) {
                channel.close();
            }
        } catch (IOException cause) {
            throw new UncheckedIOException("could not release the lock of " + identity, cause);
        }
    }
}
