package dev.kubeone.client.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A persistent record of a background process, which lets later commands find it.
 *
 * @param startedAtMs the process start time
 * @param start the {@link ProcessStart}, which detects PID reuse; "" on macOS and in records of earlier releases, for which
 *     the start time does that
 * @param kind "server", "test-server", "real" or "simulated"
 * @param port the listen port, or 0
 * @param uiPort the Web UI port, or 0
 * @param build a worker's {@link WorkerBuild}, or ""
 */
record ProcessRecord(long pid, long startedAtMs, String start, String kind, int port, int uiPort, String build) {
    private static final Duration GRACE = Duration.ofSeconds(15);

    static ProcessRecord of(ProcessHandle process, String kind, int port, int uiPort) {
        return new ProcessRecord(
                process.pid(), started(process), ProcessStart.of(process.pid()), kind, port, uiPort, "");
    }

    static ProcessRecord ofWorker(ProcessHandle process, String kind, WorkerBuild build) {
        return new ProcessRecord(
                process.pid(), started(process), ProcessStart.of(process.pid()), kind, 0, 0, build.text());
    }

    /** The record, if there is one and its process is alive. */
    static Optional<ProcessRecord> read(Path file) {
        return any(file).filter(ProcessRecord::alive);
    }

    /** The record, whether or not its process is alive. */
    static Optional<ProcessRecord> any(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        var properties = new Properties();
        try (var in = Files.newInputStream(file)) {
            properties.load(in);
            return Optional.of(new ProcessRecord(
                    number(properties, "pid"),
                    number(properties, "startedAtMs"),
                    properties.getProperty("start", ""),
                    properties.getProperty("kind", ""),
                    (int) number(properties, "port"),
                    (int) number(properties, "uiPort"),
                    properties.getProperty("build", "")));
        } catch (IOException cause) {
            throw new UncheckedIOException("could not read " + file, cause);
        } catch (NumberFormatException broken) {
            // Ignore an incomplete record, which means that the writer was interrupted.
            return Optional.empty();
        }
    }

    void write(Path file) {
        var properties = new Properties();
        properties.setProperty("pid", Long.toString(pid));
        properties.setProperty("startedAtMs", Long.toString(startedAtMs));
        properties.setProperty("start", start);
        properties.setProperty("kind", kind);
        properties.setProperty("port", Integer.toString(port));
        properties.setProperty("uiPort", Integer.toString(uiPort));
        properties.setProperty("build", build);
        var beside = file.resolveSibling(file.getFileName() + ".new");
        try {
            try (var out = Files.newOutputStream(beside)) {
                properties.store(out, null);
            }
            Files.move(beside, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException cause) {
            throw new UncheckedIOException("could not write " + file, cause);
        }
    }

    boolean alive() {
        return handle().isPresent();
    }

    /** Stops the process gracefully, then kills it after a timeout. Never affects a process that reused the PID. */
    void stop() {
        handle().ifPresent(process -> {
            process.destroy();
            if (!ended(process)) {
                process.destroyForcibly();
                ended(process);
            }
        });
    }

    private Optional<ProcessHandle> handle() {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).filter(this::describes);
    }

    private boolean describes(ProcessHandle process) {
        return start.isEmpty() ? started(process) == startedAtMs : start.equals(ProcessStart.of(pid));
    }

    private static boolean ended(ProcessHandle process) {
        try {
            process.onExit().get(GRACE.toSeconds(), TimeUnit.SECONDS);
            return true;
        } catch (TimeoutException late) {
            return false;
        } catch (ExecutionException cause) {
            throw new IllegalStateException("could not wait for process " + process.pid(), cause);
        } catch (InterruptedException woken) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static long started(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }

    private static long number(Properties properties, String name) {
        return Long.parseLong(properties.getProperty(name, ""));
    }
}
