package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.HostKind;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.threads.Daemons;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Restarts what has died while a command waits. Nothing else would, because local mode has no supervisor. */
final class LocalRestarts {
    private static final int MOST = 3;
    private static final int EVERY_SECONDS = 2;

    private final ConsoleContext console;
    private final LocalDirectories directories;
    private final Server connection;
    private final LocalServer server;
    private final LocalWorker worker;
    private int restarts;
    private boolean reportedDisk;

    LocalRestarts(ConsoleContext console, LocalDirectories directories, Server connection) {
        this.console = console;
        this.directories = directories;
        this.connection = connection;
        this.server = new LocalServer(console, directories);
        this.worker = new LocalWorker(console, directories);
    }

    /** @throws OperatorException if a process keeps exiting */
    synchronized void restartIfDead(Runnable beforePrinting) {
        var unwritable = directories.unwritable();
        if (unwritable.isPresent() && !reportedDisk) {
            beforePrinting.run();
            console.warn(unwritable.get().sentence());
        }
        reportedDisk = unwritable.isPresent();
        if (unwritable.isEmpty() && hasDied()) {
            LocalLock.with(directories.lock(), () -> {
                if (hasDied()) {
                    beforePrinting.run();
                    restart();
                }
                return null;
            });
        }
    }

    /** The in-memory server has lost the run with its process. */
    private boolean hasDied() {
        return !Files.exists(directories.stopMarker())
                && (server.running().isEmpty() ? connection.complete() : worker.isMissing());
    }

    private void restart() {
        var dead = server.running().isEmpty() ? LocalServer.NAME : LocalWorker.NAME;
        var logs = "kubeone-client local logs" + (dead.equals(LocalServer.NAME) ? " server" : "");
        var cause = dead.equals(LocalWorker.NAME) ? "; " + worker.whyExited() : "";
        if (++restarts > MOST) {
            throw FailureKind.HOST_UNREACHABLE.error(
                    "follow the run",
                    "",
                    "the local " + dead + " has exited again after " + MOST + " restarts" + cause
                            + "; the run stays open",
                    "find the cause with " + logs + ", then run: kubeone-client local start");
        }
        console.err().println("The local " + dead + " is not running" + cause + ". To see its log, run: " + logs);
        try (var current = server.open(Purpose.LOOK)) {
            if (!current.address().equals(connection.address())) {
                throw FailureKind.HOST_UNREACHABLE.error(
                        "follow the run",
                        "",
                        "the local server had to move to " + current.address() + "; the run stays open",
                        "run kubeone-client local stop, then find the run with kubeone-client list");
            }
            if (worker.isMissing()) {
                worker.start(current, HostKind.of(console));
            }
        }
    }

    /** After too many restarts, the call is left to its own time limit. */
    <T> T during(Supplier<T> waiting) {
        var timer = Executors.newSingleThreadScheduledExecutor(new Daemons("local-restarts"));
        var unused = timer.scheduleWithFixedDelay(
                () -> {
                    try {
                        restartIfDead(() -> {});
                    } catch (OperatorException | UncheckedIOException e) {
                        console.warn(String.valueOf(e.getMessage()));
                        timer.shutdown();
                    }
                },
                EVERY_SECONDS,
                EVERY_SECONDS,
                TimeUnit.SECONDS);
        try {
            return waiting.get();
        } finally {
            timer.shutdown();
        }
    }
}
