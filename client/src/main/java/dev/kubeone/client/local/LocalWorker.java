package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.Pause;
import dev.kubeone.client.server.HostKind;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.workflows.connection.Pollers;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Manages the per-user background workers, one for each host kind. */
record LocalWorker(ConsoleContext console, LocalDirectories directories) {
    static final String NAME = "worker";
    private static final Set<String> NOT_INHERITED = Set.of(
            "TEMPORAL_PROFILE",
            "TEMPORAL_CONFIG_FILE",
            "TEMPORAL_API_KEY",
            "TEMPORAL_TLS",
            "KUBEONE_SITE",
            "KUBEONE_PAYLOADS_ENDPOINT",
            "KUBEONE_PAYLOADS_PATH_STYLE",
            "KUBEONE_PAYLOADS_ENCRYPTION");
    private static final String OPEN = "ExecutionStatus = 'Running'";
    private static final Duration START = Duration.ofSeconds(60);
    private static final Duration STEP = Duration.ofMillis(150);

    Optional<ProcessRecord> running(HostKind kind) {
        return ProcessRecord.read(directories.record(name(kind)));
    }

    void stop() {
        for (var kind : HostKind.values()) {
            running(kind).ifPresent(ProcessRecord::stop);
        }
    }

    /** Ensures that a worker is running. Commands that start work need a current one for the selected host kind. */
    void ensure(Server server, Purpose purpose) {
        var looked = purpose == Purpose.LOOK && Arrays.stream(HostKind.values()).anyMatch(this::runs);
        if (looked) {
            return;
        }
        var kind = HostKind.of(console);
        running(kind).ifPresent(worker -> stopIfOutdated(server, worker, purpose));
        if (!runs(kind)) {
            start(server, kind);
        }
    }

    /** Open runs may need the environment of the running worker, such as its SSH agent and referenced variables. */
    private void stopIfOutdated(Server server, ProcessRecord worker, Purpose purpose) {
        var running = new WorkerBuild(worker.build());
        var installed = Launcher.worker(console).map(WorkerBuild::installed).filter(build -> build.supersedes(running));
        if (installed.isEmpty()) {
            return;
        }
        if (server.complete() && server.client().countWorkflows(OPEN).getCount() == 0) {
            console.err().println("Stopping the local worker, which is outdated");
            worker.stop();
        } else if (purpose == Purpose.WORK && installed.get().isLaterReleaseThan(running)) {
            throw FailureKind.HELD_BY_ANOTHER_RUN.error(
                    "use the local worker",
                    "",
                    "it is from an earlier release, and is kept while runs may be open",
                    "finish those runs (kubeone-client list), or replace the worker now: kubeone-client local stop");
        } else {
            console.warn("the local worker is outdated, but is kept while runs may be open;"
                    + " to replace it now, run: kubeone-client local stop");
        }
    }

    /** Whether the worker of the selected host kind is not running, and could be started. */
    boolean isMissing() {
        return !runs(HostKind.of(console)) && Launcher.worker(console).isPresent();
    }

    /** The JVM's last line names an exhausted heap. A signal, also that of the kernel's OOM killer, leaves none. */
    String whyExited() {
        var last = LogTail.last(directories.log(name(HostKind.of(console))), 1).stream()
                .findFirst()
                .orElse("");
        return last.contains("OutOfMemoryError")
                ? "it ran out of memory (to allow more, set KUBEONE_WORKER_JAVA_OPTS=-Xmx2g)"
                : "it was killed or has crashed, and its last log line is \"" + last + "\"";
    }

    private boolean runs(HostKind kind) {
        return running(kind).isPresent();
    }

    void start(Server server, HostKind kind) {
        var launcher = Launcher.worker(console);
        if (launcher.isEmpty()) {
            console.warn("worker binary not found; set KUBEONE_HOME, or start a worker with TEMPORAL_ADDRESS="
                    + server.address());
            return;
        }
        console.err().println("Starting a local worker for " + kind.word() + " hosts");
        var process = BackgroundProcess.start(
                List.of(launcher.get().toString()),
                Map.of(
                        "TEMPORAL_ADDRESS",
                        server.address(),
                        "TEMPORAL_NAMESPACE",
                        "default",
                        "KUBEONE_LOCAL_MODE",
                        "true",
                        "KUBEONE_HOSTS",
                        kind.word(),
                        "KUBEONE_PAYLOADS",
                        "file:" + directories.payloads().toAbsolutePath(),
                        "KUBEONE_ALLOWED_SIGNERS",
                        directories.allowedSigners().toString()),
                NOT_INHERITED,
                directories.log(name(kind)));
        var record = ProcessRecord.ofWorker(process, kind.word(), WorkerBuild.installed(launcher.get()));
        record.write(directories.record(name(kind)));
        awaitPolling(server, record, kind);
    }

    static String name(HostKind kind) {
        return kind == HostKind.REAL ? NAME : NAME + "-" + kind.word();
    }

    // The test server cannot report pollers, so its first query blocks until the worker has started.
    private void awaitPolling(Server server, ProcessRecord record, HostKind kind) {
        var deadline = System.nanoTime() + START.toNanos();
        while (server.complete() && !polled(server)) {
            if (!record.alive() || System.nanoTime() > deadline) {
                var last = LogTail.last(directories.log(name(kind)), 1);
                throw FailureKind.RUNTIME.error(
                        "start the local worker",
                        "",
                        (record.alive() ? "the worker is not polling its task queue" : "the worker exited")
                                + (last.isEmpty() ? "" : "; last log line: " + last.get(0)),
                        "see kubeone-client local logs");
            }
            Pause.of(STEP);
        }
    }

    static boolean polled(Server server) {
        return Pollers.any(server.client(), server.taskQueue());
    }
}
