package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.HostKind;
import dev.kubeone.client.server.PersonalKey;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/** A Temporal server and a worker of this user's own: they outlive the client, and the next command finds them. */
public final class LocalMode {
    private final ConsoleContext around;
    private final LocalDirectories folders;
    private final LocalServer server;
    private final LocalWorker worker;

    private LocalMode(ConsoleContext around, LocalDirectories folders) {
        this.around = around;
        this.folders = folders;
        this.server = new LocalServer(around, folders);
        this.worker = new LocalWorker(around, folders);
    }

    public static LocalMode of(ConsoleContext around) {
        return new LocalMode(around, LocalDirectories.of(around));
    }

    /** Connects to the local server; starts it and the worker if they do not run. */
    public Server open(Purpose purpose) {
        folders.make();
        return LocalLock.with(folders.lock(), () -> {
            allowThisUser();
            var connection = server.open();
            worker.ensure(connection, purpose);
            tend(connection);
            return connection;
        });
    }

    // What else stands in the file stays: a person may have allowed others.
    private void allowThisUser() {
        var line = PersonalKey.of(around, folders.state()).publicLine();
        try {
            var file = folders.allowedSigners();
            if (!Files.exists(file) || !Files.readString(file).contains(line)) {
                Files.writeString(
                        file, around.who() + " " + line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException cause) {
            throw new UncheckedIOException(folders.allowedSigners() + " cannot be written", cause);
        }
    }

    /** Once a day: what is to be kept is kept, and what is too old goes. */
    private void tend(Server connection) {
        var mark = folders.tended();
        var now = around.clock().instant();
        try {
            if (!connection.complete()
                    || (Files.exists(mark)
                            && Files.getLastModifiedTime(mark).toInstant().isAfter(now.minus(Duration.ofDays(1))))) {
                return;
            }
            Retention.USUAL.keepAll(connection.client());
            Retention.USUAL.prune(connection.client(), now);
            Files.writeString(mark, now + "\n");
        } catch (StatusRuntimeException refused) {
            around.err()
                    .println("warning: how long the local server keeps runs could not be set ("
                            + refused.getStatus().getDescription() + "); the next command tries again");
        } catch (IOException cause) {
            throw new UncheckedIOException(mark + " cannot be written", cause);
        }
    }

    /** Stops the worker, then the server; steps that run on hosts go on there and are found again. */
    public void stop() {
        folders.make();
        LocalLock.with(folders.lock(), () -> {
            worker.stop();
            server.stop();
            return null;
        });
    }

    /** What runs; starts nothing. */
    public LocalStatus status() {
        return new LocalStatus(
                folders.state().toString(),
                server.running().map(LocalStatus.Part::of).orElse(LocalStatus.Part.NONE),
                part(HostKind.REAL),
                part(HostKind.SIMULATED));
    }

    private LocalStatus.Part part(HostKind kind) {
        return worker.running(kind).map(LocalStatus.Part::of).orElse(LocalStatus.Part.NONE);
    }

    /** The last lines of a log: that of "server", or of the "worker" for the kind of hosts that the environment asks for. */
    public List<String> log(String name, int lines) {
        return LogTail.last(file(name), lines);
    }

    public String logFile(String name) {
        return file(name).toString();
    }

    private Path file(String name) {
        return folders.log(name.equals(LocalWorker.NAME) ? LocalWorker.name(HostKind.of(around)) : name);
    }
}
