package dev.kubeone.worker;

import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.Processes;
import dev.kubeone.testing.TestServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Assumptions;

/**
 * Runs the server binary from docker-compose.yml on PostgreSQL, as processes that a test can kill. The lab's ComposeIT
 * tests the compose file itself.
 */
final class ServerOnPostgres implements TestServer {
    private static final String SERVER = "temporal-server";

    private final Path programs;
    private final Path folder;
    private final Postgres postgres;
    private final Map<String, String> environment = new TreeMap<>();
    private final int port = DevServer.freePort();
    private Process process;

    private ServerOnPostgres(Path programs, Path folder, Postgres postgres) {
        this.programs = programs;
        this.folder = folder;
        this.postgres = postgres;
        environment.putAll(Map.of(
                "DB",
                "postgres12",
                "DB_PORT",
                String.valueOf(postgres.port()),
                "POSTGRES_SEEDS",
                "127.0.0.1",
                "POSTGRES_USER",
                Postgres.USER,
                "POSTGRES_PWD",
                Postgres.PASSWORD,
                "BIND_ON_IP",
                "127.0.0.1",
                "TEMPORAL_ALLOW_NO_AUTH",
                "true",
                "LOG_LEVEL",
                "warn",
                "FRONTEND_GRPC_PORT",
                String.valueOf(port),
                "DYNAMIC_CONFIG_FILE_PATH",
                Path.of("../deploy/dynamic-config.yaml").toAbsolutePath().toString()));
        for (var other : new String[] {
            "FRONTEND_HTTP_PORT",
            "FRONTEND_MEMBERSHIP_PORT",
            "HISTORY_GRPC_PORT",
            "HISTORY_MEMBERSHIP_PORT",
            "MATCHING_GRPC_PORT",
            "MATCHING_MEMBERSHIP_PORT",
            "WORKER_GRPC_PORT",
            "WORKER_MEMBERSHIP_PORT"
        }) {
            environment.put(other, String.valueOf(DevServer.freePort()));
        }
    }

    /** Starts PostgreSQL and the server, or skips the test and reports what is missing. */
    static ServerOnPostgres started(Path folder) {
        var programs = DevServer.program().getParent();
        Assumptions.assumeTrue(
                Files.isExecutable(programs.resolve(SERVER)),
                "SKIPPED: no temporal-server beside the temporal program; lab/lib/temporal.sh server builds it");
        var postgres = Postgres.started();
        Assumptions.assumeTrue(postgres.isPresent(), "SKIPPED: no PostgreSQL is installed");
        var server = new ServerOnPostgres(programs, folder, postgres.orElseThrow());
        server.makeSchema();
        server.start();
        server.makeNamespace();
        return server;
    }

    /** Uses the same script as docker-compose.yml. */
    private void makeSchema() {
        script(
                "schema.sh",
                Map.of(
                        "SQL_PLUGIN",
                        "postgres12",
                        "SQL_HOST",
                        "127.0.0.1",
                        "SQL_PORT",
                        String.valueOf(postgres.port()),
                        "SQL_USER",
                        Postgres.USER,
                        "SQL_PASSWORD",
                        Postgres.PASSWORD));
    }

    private void makeNamespace() {
        script(
                "create-namespace.sh",
                Map.of("TEMPORAL_ADDRESS", address(), "NAMESPACE", "default", "RETENTION", "720h"));
    }

    private void script(String name, Map<String, String> inputs) {
        var all = new TreeMap<>(inputs);
        all.put("PATH", programs + ":" + System.getenv("PATH"));
        Processes.run(folder.resolve(name + ".log"), all, "sh", "../deploy/" + name);
    }

    Postgres postgres() {
        return postgres;
    }

    @Override
    public String address() {
        return "127.0.0.1:" + port;
    }

    @Override
    public void start() {
        process = Processes.start(
                folder.resolve("server.log"),
                environment,
                programs.resolve(SERVER).toString(),
                "start");
    }

    @Override
    public void kill() {
        Processes.kill(process);
    }

    @Override
    public void mustRun() {
        if (!process.isAlive()) {
            throw new AssertionError("the server ended with " + process.exitValue() + ", see server.log");
        }
    }

    @Override
    public void close() {
        kill();
        postgres.close();
    }
}
