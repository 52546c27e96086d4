package dev.kubeone.worker;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A real Temporal server on a free loopback port, with a database that persists across restarts. */
final class DevServer implements TestServer {
    private final Path program;
    private final Path folder;
    private final int port;
    private final int uiPort;
    private final List<String> options;
    private Process process;

    private DevServer(Path program, Path folder, List<String> options) {
        this.options = options;
        this.program = program;
        this.folder = folder;
        this.port = freePort();
        this.uiPort = freePort();
    }

    /**
     * Starts a server, or skips the test with a prominent message if the binary is not found.
     *
     * @param options additional server options
     */
    static DevServer started(Path folder, List<String> options) {
        var program = program();
        if (program.isEmpty()) {
            var message = "SKIPPED: no temporal binary in KUBEONE_TEMPORAL, on PATH or in the cache directory;"
                    + " nothing was tested against a real Temporal server";
            System.err.println("\n*** " + message + " ***\n");
            Assumptions.abort(message);
        }
        var server = new DevServer(program.orElseThrow(), folder, options);
        server.start();
        return server;
    }

    static Optional<Path> program() {
        var named = System.getenv("KUBEONE_TEMPORAL");
        if (named != null && !named.isBlank()) {
            return Optional.of(Path.of(named));
        }
        var cache = Optional.ofNullable(System.getenv("XDG_CACHE_HOME"))
                .filter(folder -> !folder.isBlank())
                .orElse(System.getProperty("user.home") + "/.cache");
        var path = Pattern.compile(File.pathSeparator, Pattern.LITERAL)
                .splitAsStream(System.getenv().getOrDefault("PATH", ""));
        return Stream.concat(path, Stream.of(cache + "/kubeone/bin"))
                .map(folder -> Path.of(folder, "temporal"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    @Override
    public String address() {
        return "127.0.0.1:" + port;
    }

    /** Returns the URL of the Web UI. */
    String webUi() {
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
                folder.resolve("temporal.db").toString(),
                "--log-level",
                "error"));
        command.addAll(options);
        process = Processes.start(folder.resolve("server.log"), Map.of(), command.toArray(String[]::new));
    }

    @Override
    public void mustRun() {
        if (!process.isAlive()) {
            try {
                throw new AssertionError("the server ended with " + process.exitValue() + ": "
                        + Files.readString(folder.resolve("server.log")));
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
     * assigned the server's port, connect to itself and prevent the server from binding.
     */
    static int freePort() {
        while (true) {
            var port = ThreadLocalRandom.current().nextInt(20_000, 32_000);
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
