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

    private final Path directory;
    private final String identity;
    private final FileChannel mine;
    private final Map<String, FileChannel> dead = new TreeMap<>();

    private WorkerLiveness(Path directory, String identity) throws IOException {
        this.directory = directory;
        this.identity = identity;
        // Rename the file only after locking it. Otherwise, another worker could consider this one dead.
        var unlocked = directory.resolve(UNLOCKED + identity);
        this.mine = FileChannel.open(unlocked, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        mine.lock();
        Files.move(unlocked, directory.resolve(identity));
    }

    /** @throws UncheckedIOException if the directory is not writable */
    static WorkerLiveness in(Path directory) {
        // Process IDs are reused, in containers on every start.
        var process = ManagementFactory.getRuntimeMXBean().getName().replace('/', '_');
        try {
            Files.createDirectories(directory);
            return new WorkerLiveness(
                    directory, process + "-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX));
        } catch (IOException cause) {
            throw new UncheckedIOException("could not register this worker in " + directory, cause);
        }
    }

    /** Returns an identity that is never reused, such as {@code 4711@host-mgx1k2}. */
    String identity() {
        return identity;
    }

    /** Returns the name of this machine. */
    String machine() {
        return identity.substring(identity.indexOf('@') + 1, identity.lastIndexOf('-'));
    }

    /**
     * Returns the dead workers that are not yet {@linkplain #forget forgotten}. Each is reported to only one live
     * worker.
     */
    Set<String> dead() throws IOException {
        try (var files = Files.newDirectoryStream(directory, file -> !dead.containsKey(name(file)))) {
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
        Files.deleteIfExists(directory.resolve(worker));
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
