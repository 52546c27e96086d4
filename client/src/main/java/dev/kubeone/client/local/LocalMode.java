package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.HostKind;
import dev.kubeone.client.server.PersonalKey;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.workflows.tasks.SignedTasks;
import dev.kubeone.workflows.tasks.SigningStart;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.WorkflowExecution;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Manages a per-user Temporal server and worker, which outlive the client and are reused by later commands. */
public final class LocalMode {
    private final ConsoleContext console;
    private final LocalDirectories directories;
    private final LocalServer server;
    private final LocalWorker worker;

    private LocalMode(ConsoleContext console, LocalDirectories directories) {
        this.console = console;
        this.directories = directories;
        this.server = new LocalServer(console, directories);
        this.worker = new LocalWorker(console, directories);
    }

    public static LocalMode of(ConsoleContext console) {
        return new LocalMode(console, LocalDirectories.of(console));
    }

    /** Connects to the local server, starting the server and worker if necessary. */
    public Server open(Purpose purpose) {
        directories.create();
        directories.unwritable().ifPresent(failure -> {
            throw new OperatorException(failure);
        });
        return LocalLock.with(directories.lock(), () -> {
            directories.markStopped(false);
            allowThisUser();
            var connection = server.open(purpose);
            worker.ensure(connection, purpose);
            enforceRetention(connection);
            return connection.inLocalMode(new Workers(connection));
        });
    }

    /** Any local user can poll the server, so what identifies the workers comes from their directory. */
    private final class Workers implements Server.LocalWorkers {
        private final Server connection;
        private final LocalRestarts restarts;
        private final Path keys = Stream.of("KUBEONE_KEYS", "KUBEONE_STATE")
                .map(console::environment)
                .filter(named -> !named.isEmpty())
                .map(console.directory()::resolve)
                .findFirst()
                .orElse(directories.state());

        Workers(Server connection) {
            this.connection = connection;
            this.restarts = new LocalRestarts(console, directories, connection);
        }

        @Override
        public void restartIfDead(Runnable beforePrinting) {
            restarts.restartIfDead(beforePrinting);
        }

        @Override
        public <T> T restartingWhile(Supplier<T> waiting) {
            return restarts.during(waiting);
        }

        @Override
        public String publicKeyset() {
            return WorkerKey.in(keys).publicKeyset();
        }

        @Override
        public void requireOwn(WorkflowExecution request) {
            new SigningStart(keys, connection.taskQueue())
                    .read()
                    .filter(since -> connection.complete())
                    .ifPresent(since ->
                            new SignedTasks(connection.client(), WorkerKey.in(keys)::codes, since).require(request));
        }
    }

    // Append to the file, because the user may have added other signers.
    private void allowThisUser() {
        var line = PersonalKey.of(console, directories.state()).publicLine();
        try {
            var file = directories.allowedSigners();
            if (!Files.exists(file) || !Files.readString(file).contains(line)) {
                Files.writeString(
                        file, console.who() + " " + line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException cause) {
            throw new UncheckedIOException("could not write " + directories.allowedSigners(), cause);
        }
    }

    /** Enforces the retention policy at most once a day. */
    private void enforceRetention(Server connection) {
        var mark = directories.retentionMarker();
        var now = console.clock().instant();
        try {
            if (!connection.complete()
                    || (Files.exists(mark)
                            && Files.getLastModifiedTime(mark).toInstant().isAfter(now.minus(Duration.ofDays(1))))) {
                return;
            }
            LocalRetention.USUAL.keepAll(connection.client());
            LocalRetention.USUAL.prune(connection.client(), now);
            Files.writeString(mark, now + "\n");
        } catch (StatusRuntimeException refused) {
            console.warn("could not configure retention on the local server ("
                    + refused.getStatus().getDescription() + "); the next command will retry");
        } catch (IOException cause) {
            throw new UncheckedIOException("could not write " + mark, cause);
        }
    }

    /** Stops the worker, then the server. Steps running on hosts continue, and the next worker reattaches to them. */
    public void stop() {
        directories.create();
        LocalLock.with(directories.lock(), () -> {
            worker.stop();
            server.stop();
            directories.markStopped(true);
            return null;
        });
    }

    /** Reports which processes are running, without starting any. */
    public LocalStatus status() {
        return new LocalStatus(
                directories.state().toString(),
                server.running().map(LocalStatus.Part::of).orElse(LocalStatus.Part.NONE),
                part(HostKind.REAL),
                part(HostKind.SIMULATED));
    }

    private LocalStatus.Part part(HostKind kind) {
        return worker.running(kind).map(LocalStatus.Part::of).orElse(LocalStatus.Part.NONE);
    }

    /**
     * Returns the last lines of the "server" log, or of the "worker" log for the host kind selected by the environment.
     */
    public List<String> log(String name, int lines) {
        return LogTail.last(file(name), lines);
    }

    public String logFile(String name) {
        return file(name).toString();
    }

    private Path file(String name) {
        return directories.log(name.equals(LocalWorker.NAME) ? LocalWorker.name(HostKind.of(console)) : name);
    }
}
