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
 * Which workers of a state folder live. Each holds the lock of a file that is named as the worker calls itself to the
 * server; the lock ends with its process, however that ends. Whoever gets the lock of another knows that it is dead.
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
        // Named only when it is locked: until then another worker would take this one for dead.
        var unlocked = folder.resolve(UNLOCKED + identity);
        this.mine = FileChannel.open(unlocked, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        mine.lock();
        Files.move(unlocked, folder.resolve(identity));
    }

    /** @throws UncheckedIOException if the folder cannot be written to */
    static WorkerLiveness in(Path folder) {
        // Process ids come again, in containers at every start.
        var process = ManagementFactory.getRuntimeMXBean().getName().replace('/', '_');
        try {
            Files.createDirectories(folder);
            return new WorkerLiveness(
                    folder, process + "-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX));
        } catch (IOException cause) {
            throw new UncheckedIOException("could not register this worker in " + folder, cause);
        }
    }

    /** {@code 4711@host-mgx1k2}: no other worker has it, before or after. */
    String identity() {
        return identity;
    }

    /** Identities of workers that are dead and not {@linkplain #forget forgotten}; one living worker is told of each. */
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

    /** Nothing of a dead worker is left to be seen to. */
    void forget(String worker) throws IOException {
        Files.deleteIfExists(folder.resolve(worker));
        var lock = dead.remove(worker);
        if (lock != null) {
            lock.close();
        }
    }

    /** Lets others know that this worker is no more. */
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
