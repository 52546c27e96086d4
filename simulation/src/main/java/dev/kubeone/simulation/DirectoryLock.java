package dev.kubeone.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * An exclusive lock on a directory, across threads and processes. It is released when the process exits. It is not
 * reentrant, and a thread must not acquire two, which prevents deadlocks.
 */
final class DirectoryLock {
    /** File locks only exclude other processes. These locks exclude other threads. */
    private static final ConcurrentMap<Path, ReentrantLock> THREADS = new ConcurrentHashMap<>();

    private final Path directory;
    private final ReentrantLock threads;

    DirectoryLock(Path directory) {
        this.directory = directory;
        this.threads = THREADS.computeIfAbsent(directory.toAbsolutePath().normalize(), path -> new ReentrantLock());
    }

    <T> T locked(Supplier<T> work) {
        threads.lock();
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory);
            }
            try (var channel = FileChannel.open(
                            directory.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var lock = channel.lock()) {
                if (!lock.isValid()) {
                    throw new IOException("the lock was lost");
                }
                return work.get();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("lock " + directory, e);
        } finally {
            threads.unlock();
        }
    }
}
