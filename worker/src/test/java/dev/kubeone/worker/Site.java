package dev.kubeone.worker;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.Processes;
import dev.kubeone.testing.TestServer;
import dev.kubeone.workflows.connection.RpcDeadlines;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunContracts.ApplyWorkflow;
import dev.kubeone.workflows.contract.RunContracts.InstallWorkflow;
import dev.kubeone.workflows.contract.RunContracts.ReconcileWorkflow;
import dev.kubeone.workflows.contract.RunContracts.UpgradeWorkflow;
import dev.kubeone.workflows.contract.RunEnd;
import dev.kubeone.workflows.trust.Signer;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;

/**
 * A real Temporal server, a separate worker process with simulated hosts, and a client. With {@code
 * -Dkubeone.histories=DIR}, run histories are saved to that directory for the workflow replay test.
 */
final class Site implements AutoCloseable {
    private final Path folder;
    private final TestServer server;
    private final TemporalConnection connection;
    private final Map<String, String> environment;
    private Process worker;
    private final List<Process> beside = new ArrayList<>();
    private int started;
    private Optional<Class<?>> mainClass = Optional.empty();

    Site(Path folder, double speed) {
        this(folder, speed, Map.of());
    }

    Site(Path folder, double speed, Map<String, String> more) {
        this(folder, speed, more, Optional.empty());
    }

    /** @param signer signs this client's requests; if empty, the worker does not verify signatures */
    Site(Path folder, double speed, Map<String, String> more, Optional<Signer> signer) {
        this(folder, speed, more, signer, List.of());
    }

    /** @param serverOptions additional options for the Temporal server */
    Site(Path folder, double speed, Map<String, String> more, Optional<Signer> signer, List<String> serverOptions) {
        this(folder, speed, more, signer, DevServer.started(folder, serverOptions));
    }

    /** @param server a running server, which is closed with this site */
    Site(Path folder, double speed, Map<String, String> more, Optional<Signer> signer, TestServer server) {
        this.folder = folder;
        this.server = server;
        this.environment = new TreeMap<>(more);
        environment.put("TEMPORAL_ADDRESS", server.address());
        environment.put("TEMPORAL_CONFIG_FILE", noProfile().toString());
        environment.put("KUBEONE_HOSTS", "simulated");
        environment.put("KUBEONE_STATE", folder.resolve("state").toString());
        environment.put("KUBEONE_SIMULATION_SPEED", String.valueOf(speed));
        environment.putIfAbsent("KUBEONE_TRUST", signer.isPresent() ? "signatures" : "server");
        this.connection = TemporalConnection.open(ServerProfile.read(environment), RpcDeadlines.WORKER, signer);
    }

    private Path noProfile() {
        try {
            return Files.writeString(folder.resolve("temporal.toml"), "[profile.default]\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sets the test class that subsequently started workers use as their main class. */
    void useWorker(Class<?> main) {
        mainClass = Optional.of(main);
    }

    void startWorker() {
        startWorker(Map.of());
    }

    /** @param more additional environment variables for this worker only */
    void startWorker(Map<String, String> more) {
        startWorker(more, mainClass.isPresent() ? WorkerArchive.withTests() : WorkerArchive.options());
    }

    /** @param options JVM options, including the class path */
    void startWorker(List<String> options) {
        startWorker(Map.of(), options);
    }

    private void startWorker(Map<String, String> more, List<String> options) {
        var own = new TreeMap<>(environment);
        own.putAll(more);
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m"));
        command.addAll(options);
        command.add(mainClass.orElse(Main.class).getName());
        started++;
        worker = Processes.start(workerLog(), own, command.toArray(String[]::new));
    }

    /** Stops the worker gracefully, as a service manager does, and waits for it to exit. */
    void endWorker() {
        worker.destroy();
        Awaitility.await("the worker to end").atMost(Duration.ofSeconds(60)).until(() -> !worker.isAlive());
    }

    /** Kills the worker (kill -9) and immediately starts a new one. */
    void replaceWorker() {
        replaceWorker(Map.of());
    }

    /** @param more additional environment variables for the new worker only */
    void replaceWorker(Map<String, String> more) {
        Processes.kill(worker);
        startWorker(more);
    }

    /** Keeps the current worker running alongside the next one, so that {@link #replaceWorker} does not kill it. */
    Process keepWorker() {
        beside.add(worker);
        return worker;
    }

    /** Waits until the most recently started worker is polling. */
    void awaitWorker() {
        Awaitility.await("worker " + started + " to poll")
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(60))
                .until(() -> Files.readString(workerLog()).split(" is polling task queue ", -1).length > started);
    }

    /** Waits until the server responds to requests for a run. */
    void awaitServer(WorkflowExecution run) {
        Awaitility.await("the server to answer for " + run.getWorkflowId())
                .pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> {
                    server.mustRun();
                    connection.stubs().getRawChannel().resetConnectBackoff();
                    return connection
                            .stubs()
                            .blockingStub()
                            .withDeadlineAfter(1, TimeUnit.SECONDS)
                            .describeWorkflowExecution(DescribeWorkflowExecutionRequest.newBuilder()
                                    .setNamespace(connection.namespace())
                                    .setExecution(run)
                                    .build())
                            .hasWorkflowExecutionInfo();
                });
    }

    /** Returns the execution that continued this one, if any. */
    Optional<WorkflowExecution> next(WorkflowExecution part) {
        var events =
                client().fetchHistory(part.getWorkflowId(), part.getRunId()).getEvents();
        var last = events.get(events.size() - 1);
        return last.hasWorkflowExecutionContinuedAsNewEventAttributes()
                ? Optional.of(part.toBuilder()
                        .setRunId(last.getWorkflowExecutionContinuedAsNewEventAttributes()
                                .getNewExecutionRunId())
                        .build())
                : Optional.empty();
    }

    /** Returns the workers' step logs for a run. */
    StepLogs logs(RunStatus run) {
        return new StepLogs(folder.resolve("state/runs").resolve(run.cluster()).resolve(run.runId()));
    }

    TestServer server() {
        return server;
    }

    /** Runs {@code temporal …} against this server and returns its output. */
    String temporal(String... command) {
        var log = folder.resolve("temporal.log");
        var words = new ArrayList<>(List.of(DevServer.program().toString()));
        words.addAll(List.of(command));
        words.addAll(List.of("--address", server.address()));
        return Processes.run(log, Map.of(), words.toArray(String[]::new));
    }

    WorkflowClient client() {
        return connection.client();
    }

    Path folder() {
        return folder;
    }

    Path workerLog() {
        return folder.resolve("worker.log");
    }

    Journals journals() {
        return new Journals(folder.resolve("state/simulated"));
    }

    HistoryTail tail(WorkflowExecution run) {
        return new HistoryTail(connection, run);
    }

    /** @throws io.temporal.client.WorkflowExecutionAlreadyStarted if the cluster is locked by another run */
    WorkflowExecution start(KubeOneCluster manifest) {
        var install = client().newWorkflowStub(InstallWorkflow.class, options(manifest));
        return WorkflowClient.start(install::install, request(manifest));
    }

    /** @param files the files that accompany the manifest */
    WorkflowExecution start(KubeOneCluster manifest, FileBundle files) {
        var install = client().newWorkflowStub(InstallWorkflow.class, options(manifest));
        return WorkflowClient.start(
                install::install, new RunRequest(manifest, files, true, false, "tester@test", RunOptions.NONE));
    }

    /** Plans an install without locking the cluster. */
    RunStatus plan(KubeOneCluster manifest) {
        var options = WorkflowOptions.newBuilder(options(manifest))
                .setWorkflowId("plan/" + manifest.name() + "/1")
                .build();
        return client().newWorkflowStub(InstallWorkflow.class, options)
                .install(
                        new RunRequest(manifest, ExampleCluster.addons(), false, true, "tester@test", RunOptions.NONE));
    }

    /** Starts an install that waits for approval of its plan. */
    WorkflowExecution startUnapproved(KubeOneCluster manifest) {
        var install = client().newWorkflowStub(InstallWorkflow.class, options(manifest));
        return WorkflowClient.start(
                install::install,
                new RunRequest(manifest, ExampleCluster.addons(), false, false, "tester@test", RunOptions.NONE));
    }

    WorkflowExecution startUpgrade(KubeOneCluster manifest) {
        return startUpgrade(manifest, RunOptions.NONE);
    }

    WorkflowExecution startUpgrade(KubeOneCluster manifest, RunOptions options) {
        var upgrade = client().newWorkflowStub(UpgradeWorkflow.class, options(manifest));
        return WorkflowClient.start(upgrade::upgrade, request(manifest, options));
    }

    WorkflowExecution startApply(KubeOneCluster manifest, RunOptions options) {
        var apply = client().newWorkflowStub(ApplyWorkflow.class, options(manifest));
        return WorkflowClient.start(apply::apply, request(manifest, options));
    }

    WorkflowExecution startReconcile(KubeOneCluster manifest, RunOptions options) {
        var reconcile = client().newWorkflowStub(ReconcileWorkflow.class, options(manifest));
        return WorkflowClient.start(reconcile::reconcile, request(manifest, options));
    }

    private static WorkflowOptions options(KubeOneCluster manifest) {
        return WorkflowOptions.newBuilder()
                .setWorkflowId(Names.clusterWorkflow(manifest.name()))
                .setTaskQueue(Names.SIMULATED_TASK_QUEUE)
                .setWorkflowTaskTimeout(Names.WORKFLOW_TASK_TIMEOUT)
                .setWorkflowIdConflictPolicy(WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_FAIL)
                .build();
    }

    private static RunRequest request(KubeOneCluster manifest) {
        return request(manifest, RunOptions.NONE);
    }

    private static RunRequest request(KubeOneCluster manifest, RunOptions options) {
        return new RunRequest(manifest, ExampleCluster.addons(), true, false, "tester@test", options);
    }

    /** Waits for a run to finish and returns its final status, even if it did not succeed. */
    RunStatus result(WorkflowExecution run, int seconds) {
        try {
            return pinned(run).getResult(seconds, TimeUnit.SECONDS, RunStatus.class);
        } catch (WorkflowFailedException closed) {
            return RunEnd.status(closed).orElseThrow(() -> closed);
        } catch (TimeoutException e) {
            throw new AssertionError("the run did not end in " + seconds + " s: " + status(run), e);
        }
    }

    RunStatus status(WorkflowExecution run) {
        return pinned(run).query("status", RunStatus.class);
    }

    /** Returns whether the server reports the run as closed. Does not query a worker. */
    boolean closed(WorkflowExecution run) {
        return pinned(run).describe().getStatus() != WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING;
    }

    /** Returns a stub for exactly this run, which a signed decision requires. */
    WorkflowStub pinned(WorkflowExecution run) {
        var target = WorkflowTargetOptions.newBuilder()
                .setWorkflowId(run.getWorkflowId())
                .setRunId(run.getRunId())
                .build();
        return client().newUntypedWorkflowStub(target, Optional.empty());
    }

    /** Runs the install again. If there is nothing to do, the previous run was complete. */
    RunState secondRun(KubeOneCluster manifest) {
        return result(start(manifest), 60).state();
    }

    void keepHistory(WorkflowExecution run, String name) {
        var kept = System.getProperty("kubeone.histories");
        if (kept == null) {
            return;
        }
        var file = Path.of(kept).resolve(name + ".json");
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, history(run) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String history(WorkflowExecution run) {
        return client().fetchHistory(run.getWorkflowId(), run.getRunId()).toJson(false);
    }

    @Override
    public void close() {
        beside.forEach(Processes::kill);
        if (worker != null) {
            Processes.kill(worker);
        }
        connection.close();
        server.close();
    }
}
