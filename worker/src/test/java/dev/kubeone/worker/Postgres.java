package dev.kubeone.worker;

import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A real PostgreSQL server on a free loopback port, with the superuser "temporal". */
final class Postgres implements AutoCloseable {
    static final String USER = "temporal";
    static final String PASSWORD = "of-a-test";

    private final Path programs;
    private final Path folder;
    private final int port = DevServer.freePort();

    private Postgres(Path programs, Path folder) {
        this.programs = programs;
        this.folder = folder;
    }

    /** Returns empty if PostgreSQL is not installed. */
    static Optional<Postgres> started() {
        return programs().map(programs -> {
            var postgres = new Postgres(programs, ownFolder());
            postgres.run(
                    "initdb",
                    "-D",
                    postgres.data(),
                    "-U",
                    USER,
                    "--pwfile",
                    postgres.folder.resolve("password").toString(),
                    "--auth=scram-sha-256",
                    "--encoding=UTF8",
                    "--locale=C");
            postgres.start();
            return postgres;
        });
    }

    /** Returns the binary directory of the newest version, assuming the Debian layout. */
    private static Optional<Path> programs() {
        var versions = Path.of("/usr/lib/postgresql");
        if (!Files.isDirectory(versions)) {
            return Optional.empty();
        }
        try (var found = Files.list(versions)) {
            return found.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
                    .max(Comparator.naturalOrder());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Creates a directory that the postgres user can access. Test directories are private to their owner, and
     * PostgreSQL refuses to run as root.
     */
    private static Path ownFolder() {
        try {
            var folder = Files.createTempDirectory("kubeone-postgres-");
            Files.writeString(folder.resolve("password"), PASSWORD + "\n");
            if (root()) {
                Processes.run(folder.resolve("log"), Map.of(), "chown", "-R", "postgres:", folder.toString());
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean root() {
        return System.getProperty("user.name").equals("root");
    }

    int port() {
        return port;
    }

    private String data() {
        return folder.resolve("data").toString();
    }

    /** Returns when the server accepts connections. */
    void start() {
        var options = "-h 127.0.0.1 -p " + port + " -k " + folder;
        run("pg_ctl", "-D", data(), "-w", "-l", folder.resolve("server.log").toString(), "-o", options, "start");
    }

    /** Stops the server immediately, as in a crash. The next start recovers from the write-ahead log. */
    void crash() {
        run("pg_ctl", "-D", data(), "-w", "-m", "immediate", "stop");
    }

    private void run(String program, String... arguments) {
        var command = new ArrayList<String>();
        if (root()) {
            command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
        }
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        Processes.run(folder.resolve("log"), Map.of(), command.toArray(String[]::new));
    }

    @Override
    public void close() {
        crash();
        try (var all = Files.walk(folder)) {
            for (var path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
