package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.Pause;
import dev.kubeone.client.server.HostKind;
import dev.kubeone.client.server.PersonalKey;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.connection.RpcDeadlines;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import dev.kubeone.workflows.contract.RunAttributes;
import dev.kubeone.workflows.payloads.StoredPayloads;
import io.temporal.api.enums.v1.IndexedValueType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The per-user Temporal server, which is started on demand and reused by later commands. */
record LocalServer(ConsoleContext console, LocalDirectories directories) {
    static final String NAME = "server";
    private static final String REAL = "server";
    private static final String TEST = "test-server";
    private static final String IN_MEMORY = "KUBEONE_ALLOW_IN_MEMORY";
    private static final String INSTALL =
            "install temporal (https://docs.temporal.io/cli), or set TEMPORAL_ADDRESS to an existing server";
    private static final int USUAL_PORT = 7233;
    private static final int USUAL_UI_PORT = 8233;
    private static final Duration START = Duration.ofSeconds(60);
    private static final Duration STEP = Duration.ofMillis(150);

    Optional<ProcessRecord> running() {
        return ProcessRecord.read(directories.record(NAME));
    }

    /** Connects to the server, starting it if necessary. */
    Server open(Purpose purpose) {
        // A new server's ports stay reserved until it responds.
        try (var ports = new Ports()) {
            return connect(running().orElseGet(() -> start(ports)), purpose);
        }
    }

    private Server connect(ProcessRecord record, Purpose purpose) {
        if (record.kind().equals(TEST)) {
            // Runs that are already on this server can still be watched and decided.
            if (purpose != Purpose.LOOK) {
                requireInMemoryAllowed(
                        "use the local Temporal server",
                        "the running server is the in-memory test server",
                        "stop it with kubeone-client local stop, which discards its runs, and retry");
            }
            console.warn(
                    "using the in-memory Temporal test server. History is lost when it stops, and"
                            + " the Web UI, run listing and schedules are unavailable. Install the Temporal CLI to enable them.");
        }
        return answering(record);
    }

    void stop() {
        running().ifPresent(ProcessRecord::stop);
    }

    private void requireInMemoryAllowed(String what, String why, String next) {
        if (HostKind.of(console) == HostKind.REAL
                && !console.environment(IN_MEMORY).equals("1")) {
            throw FailureKind.RUNTIME.error(
                    what,
                    "",
                    why,
                    next + ". To accept a server that loses unfinished runs on real hosts when it stops, set "
                            + IN_MEMORY + "=1");
        }
    }

    private ProcessRecord start(Ports ports) {
        var program = new TemporalProgram(console, directories).get();
        var before = ProcessRecord.any(directories.record(NAME));
        var wanted = before.map(ProcessRecord::port).orElse(USUAL_PORT);
        var port = ports.reserve(wanted);
        var uiPort = ports.reserve(
                before.map(ProcessRecord::uiPort).filter(known -> known > 0).orElse(USUAL_UI_PORT));
        var record = program.map(path -> startReal(path, wanted, port, uiPort)).orElseGet(() -> startTest(port));
        record.write(directories.record(NAME));
        if (!BackgroundProcess.detaches()) {
            console.warn(
                    "neither setsid nor perl is on PATH, so Ctrl-C or closing this terminal may stop the local server and worker");
        }
        return record;
    }

    private ProcessRecord startReal(Path program, int wanted, int port, int uiPort) {
        LocalDatabase.require(directories.database());
        console.err().println("Starting a local Temporal server on 127.0.0.1:" + port + besideAnother(wanted, port));
        var command = new ArrayList<>(List.of(
                program.toString(),
                "server",
                "start-dev",
                "--db-filename",
                directories.database().toString(),
                "--ip",
                "127.0.0.1",
                "--port",
                Integer.toString(port),
                "--ui-port",
                Integer.toString(uiPort),
                "--log-level",
                "warn"));
        RunAttributes.ALL.forEach(key -> {
            command.add("--search-attribute");
            command.add(key.getName() + "=" + type(key.getValueType()));
        });
        var process = BackgroundProcess.start(command, Map.of(), Set.of(), directories.log(NAME));
        return ProcessRecord.of(process, REAL, port, uiPort);
    }

    /** Explains why the server uses a different port and which runs are not visible as a result. */
    private String besideAnother(int wanted, int port) {
        return port == wanted
                ? ""
                : " because port " + wanted
                        + " is in use. Runs started by another user or with a state directory other than "
                        + directories.state() + " are not visible on this server";
    }

    private ProcessRecord startTest(int port) {
        requireInMemoryAllowed(
                "start a local Temporal server", "the Temporal CLI was not found and could not be downloaded", INSTALL);
        var launcher = Launcher.worker(console)
                .orElseThrow(() -> FailureKind.RUNTIME.error(
                        "start a local Temporal server",
                        "",
                        "the Temporal CLI was not found and could not be downloaded, and the worker binary was not found",
                        INSTALL));
        var command = List.of(launcher.toString(), "--test-server", Integer.toString(port));
        var process = BackgroundProcess.start(command, Map.of(), Set.of(), directories.log(NAME));
        return ProcessRecord.of(process, TEST, port, 0);
    }

    private Server answering(ProcessRecord record) {
        var deadline = System.nanoTime() + START.toNanos();
        var key = PersonalKey.of(console, directories.state());
        while (true) {
            try {
                var ui = record.uiPort() == 0 ? "" : "http://127.0.0.1:" + record.uiPort();
                return Server.of(
                        TemporalConnection.open(local(record), RpcDeadlines.COMMAND, Optional.of(key)), ui, console);
            } catch (OperatorException notYet) {
                if (!record.alive() || System.nanoTime() > deadline) {
                    throw LocalDatabase.damage(directories.database(), LogTail.last(directories.log(NAME), 1))
                            .orElseGet(() -> silent(record, notYet));
                }
                Pause.of(STEP);
            }
        }
    }

    private ServerProfile local(ProcessRecord record) {
        return ServerProfile.plain("127.0.0.1:" + record.port()).with(StoredPayloads.in(directories.payloads()));
    }

    private OperatorException silent(ProcessRecord record, OperatorException cause) {
        var state = record.alive() ? "the server is running but does not respond" : "the server exited";
        var last = LogTail.last(directories.log(NAME), 1);
        return FailureKind.HOST_UNREACHABLE.error(
                "reach the local Temporal server",
                "127.0.0.1:" + record.port(),
                state + (last.isEmpty() ? "" : "; last log line: " + last.get(0)),
                "check kubeone-client local logs server, then run kubeone-client local stop and try again",
                cause);
    }

    private static String type(IndexedValueType type) {
        return switch (type) {
            case INDEXED_VALUE_TYPE_INT -> "Int";
            case INDEXED_VALUE_TYPE_BOOL -> "Bool";
            case INDEXED_VALUE_TYPE_DOUBLE -> "Double";
            case INDEXED_VALUE_TYPE_DATETIME -> "Datetime";
            case INDEXED_VALUE_TYPE_TEXT -> "Text";
            case INDEXED_VALUE_TYPE_KEYWORD_LIST -> "KeywordList";
            default -> "Keyword";
        };
    }
}
