package dev.kubeone.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Assumptions;

/** A real Temporal server on a free loopback port, with a database that persists across restarts. */
public final class DevServer implements TestServer {
    private static final Set<Integer> PICKED = ConcurrentHashMap.newKeySet();

    private final Path program;
    private final Path directory;
    private final int port;
    private final int uiPort;
    private final List<String> options;
    private Process process;

    /** Starts the server, and returns before it is ready. */
    public DevServer(Path program, Path directory, List<String> options) {
        this.options = options;
        this.program = program;
        this.directory = directory;
        this.port = freePort();
        this.uiPort = freePort();
        start();
    }

    /** @param options additional server options */
    public static DevServer started(Path directory, List<String> options) {
        return new DevServer(program(), directory, options);
    }

    /**
     * Returns the Temporal binary, or skips the test. A binary on PATH or in the client's cache is ignored, so that a build
     * runs the same tests on every machine.
     */
    public static Path program() {
        var named = System.getenv().getOrDefault("KUBEONE_TEMPORAL", "");
        Assumptions.assumeFalse(
                named.isBlank(), "needs the real Temporal server: set KUBEONE_TEMPORAL=$(lab/lib/temporal.sh)");
        return Path.of(named);
    }

    @Override
    public String address() {
        return "127.0.0.1:" + port;
    }

    /** Returns the URL of the Web UI. */
    public String webUi() {
        return "http://127.0.0.1:" + uiPort;
    }

    @Override
    public void start() {
        var command = new ArrayList<>(List.of(
                program.toString(),
                "server",
                "start-dev",
                "--ui-port",
                String.valueOf(uiPort),
                "--ip",
                "127.0.0.1",
                "--port",
                String.valueOf(port),
                "--db-filename",
                directory.resolve("temporal.db").toString(),
                "--log-level",
                "error"));
        command.addAll(options);
        process = Processes.start(directory.resolve("server.log"), Map.of(), command.toArray(String[]::new));
    }

    @Override
    public void mustRun() {
        if (!process.isAlive()) {
            try {
                throw new AssertionError("the server ended with " + process.exitValue() + ": "
                        + Files.readString(directory.resolve("server.log")));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void kill() {
        Processes.kill(process);
    }

    @Override
    public void close() {
        kill();
    }

    /**
     * Picks a port below the ephemeral range. Otherwise, while the server is down, a reconnecting client could be
     * assigned the server's port, connect to itself and prevent the server from binding. No port is picked twice,
     * because callers pick several before they bind any.
     */
    public static int freePort() {
        while (true) {
            var port = ThreadLocalRandom.current().nextInt(20_000, 32_000);
            if (!PICKED.add(port)) {
                continue;
            }
            try (var socket = new ServerSocket(port)) {
                return socket.getLocalPort();
            } catch (BindException e) {
                // The port is in use. Try another one.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
