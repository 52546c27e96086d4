package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.local.LocalMode;
import dev.kubeone.client.local.LocalRetention;
import dev.kubeone.client.local.ServerDiscovery;
import dev.kubeone.client.run.RunCatalogue;
import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.testing.DevServer;
import dev.kubeone.workflows.contract.Names;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests local mode with a real server while no worker is available. */
final class LocalModeIT {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void useTheProgramThatIsThere() throws IOException {

        environment.put("XDG_STATE_HOME", folder.resolve("state").toString());
        environment.put("XDG_CONFIG_HOME", folder.resolve("config").toString());
        environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        environment.put("PATH", DevServer.program().getParent().toString());
        environment.put("HOSTNAME", "desk");
        Files.writeString(folder.resolve("kubeone.yaml"), CommandCase.MANIFEST);
    }

    @AfterEach
    void stop() {
        LocalMode.of(console()).stop();
    }

    @Test
    void theServerIsFoundAgainAndKeepsItsPortsAndRunsWhenItIsStartedAnew() {
        startWithoutWorker();
        var first = LocalMode.of(console()).status();
        assertThat(run("list")).isZero();
        assertThat(LocalMode.of(console()).status()).isEqualTo(first);

        assertThat(run("local", "stop")).isZero();
        assertThat(LocalMode.of(console()).status().server().running()).isFalse();
        forget();

        assertThat(run("list")).isZero();
        assertThat(out()).contains("prod", "open", "Install prod 1.34.4 on 1 control plane, 1 worker");
        assertThat(LocalMode.of(console()).status().server().address())
                .isEqualTo(first.server().address());
    }

    @Test
    void stateDirectoriesThatStartAtTheSameTimeGetAServerEach() {
        var otherEnvironment = new HashMap<>(environment);
        otherEnvironment.put("XDG_STATE_HOME", folder.resolve("other").toString());
        var other = LocalMode.of(console(otherEnvironment));
        try {
            var addresses = Stream.of(LocalMode.of(console()), other)
                    .map(local -> CompletableFuture.supplyAsync(() -> connectedAddress(local)))
                    .toArray(CompletableFuture<?>[]::new);
            CompletableFuture.allOf(addresses).join();

            assertThat(addresses[0].join()).isNotEqualTo(addresses[1].join());
        } finally {
            other.stop();
        }
    }

    @Test
    void aNamespaceThatDoesNotExistIsNeitherAMissingRunNorAMissingServer() {
        startWithoutWorker();
        var address = LocalMode.of(console()).status().server().address();

        assertThat(run("status", "prod", "--address", address, "--namespace", "platform"))
                .isEqualTo(2);
        assertThat(err()).contains("platform", "namespace create");
        forget();
        assertThat(run("list", "--address", address, "--namespace", "platform")).isEqualTo(2);
        assertThat(err()).contains("platform", "namespace create");
    }

    @Test
    void withoutAWorkerEveryCommandReportsWhatIsMissing() {
        startWithoutWorker();

        assertThat(run("status", "prod")).isEqualTo(14);
        assertThat(out()).contains("Install prod 1.34.4", "no worker is responding", "by ana@desk");
        assertThat(run("pause", "prod")).isEqualTo(14);
        assertThat(err()).contains("no worker is responding; the request was not sent");
        forget();
        assertThat(run("start-install", "-y")).isEqualTo(22);
        assertThat(err()).contains("prod is locked by another run", "started by ana@desk", "no second run was started");
    }

    @Test
    void anOrphanedRunIsTerminatedOnRecordAndTheClusterIsUnlocked() {
        startWithoutWorker();
        assertThat(run("cancel", "prod")).isEqualTo(14);
        assertThat(run("cancel", "prod", "--now")).isEqualTo(2);
        forget();

        assertThat(run("cancel", "prod", "--now", "--reason", "its worker is gone"))
                .isZero();
        assertThat(out()).contains("was terminated", "its worker is gone", "no step was running");
        forget();

        run("status", "prod");
        assertThat(out()).contains("the run was terminated", "its worker is gone");
        assertThat(run("cancel", "prod", "--now", "--reason", "again")).isEqualTo(21);
        startWithoutWorker();
    }

    @Test
    void finishedRunsAreKeptForMonthsAndTheNewestForever() throws Exception {
        try (var server = LocalMode.of(console()).open(Purpose.LOOK)) {
            var client = server.client();
            var namespace = client.getWorkflowServiceStubs()
                    .blockingStub()
                    .describeNamespace(DescribeNamespaceRequest.newBuilder()
                            .setNamespace("default")
                            .build());
            assertThat(namespace.getConfig().getWorkflowExecutionRetentionTtl().getSeconds())
                    .isGreaterThan(Duration.ofDays(365).toSeconds());
            for (var id : List.of("cluster/prod", "cluster/prod", "cluster/prod", "cluster/test", "plan/prod/1")) {
                var stub = client.newUntypedWorkflowStub(
                        "WorkerKeyWorkflow",
                        WorkflowOptions.newBuilder()
                                .setWorkflowId(id)
                                .setTaskQueue("nobody")
                                .build());
                stub.start();
                stub.terminate("it has ended");
            }
            awaitClosed(client, 5);
            var retention = new LocalRetention(90, 2);

            assertThat(retention.prune(client, Instant.now())).isZero();
            assertThat(retention.prune(client, Instant.now().plus(Duration.ofDays(91))))
                    .isEqualTo(2);

            assertThat(awaitClosed(client, 3)).containsExactly("cluster/prod", "cluster/prod", "cluster/test");
        }
    }

    @Test
    void runsThatHaveNotExpiredCountAmongTheNewest() {
        try (var server = LocalMode.of(console()).open(Purpose.LOOK)) {
            var client = server.client();
            addRuns(client, "prod", server.taskQueue(), 3);
            var between = Instant.now();
            addRuns(client, "prod", server.taskQueue(), 2);
            awaitClosed(client, 5);

            assertThat(new LocalRetention(90, 3).prune(client, between.plus(Duration.ofDays(90))))
                    .isEqualTo(2);
        }
    }

    @Test
    void listsFindEveryClusterBehindManyRunsOfOthers() {
        try (var server = LocalMode.of(console()).open(Purpose.LOOK)) {
            var client = server.client();
            addRuns(client, "o'ld", server.taskQueue(), 1);
            addRuns(client, "prod", server.taskQueue(), 1);
            addRuns(client, "prod", Names.SIMULATED_TASK_QUEUE, 30);
            var newest = addRuns(client, "busy", server.taskQueue(), 30);
            awaitClosed(client, 62);

            var clusters = new RunCatalogue(server).clusters();

            assertThat(clusters).extracting(RunDescription::cluster).containsExactly("busy", "o'ld", "prod");
            assertThat(clusters.get(0).runId()).isEqualTo(newest);
        }
        assertThat(history()).hasSize(20);
        assertThat(out()).contains("To list older runs, run: kubeone-client history busy --limit 0");
        assertThat(history("--limit", "3")).hasSize(3);
        assertThat(history("--limit", "0")).hasSize(30).doesNotHaveDuplicates();
        assertThat(out()).doesNotContain("older runs");
        assertThat(run("history", "busy", "--limit", "-1")).isEqualTo(2);
        assertThat(err()).contains("--limit must be 0 or more");
    }

    /** Returns the rows of the table of runs. */
    private List<String> history(String... flags) {
        forget();
        assertThat(run(Stream.concat(Stream.of("history", "busy"), Stream.of(flags))
                        .toArray(String[]::new)))
                .isZero();
        return out().lines().filter(line -> line.contains("  terminated  ")).toList();
    }

    /** Returns the ID of the last one. */
    private static String addRuns(WorkflowClient client, String cluster, String queue, int count) {
        var options = WorkflowOptions.newBuilder()
                .setWorkflowId("cluster/" + cluster)
                .setTaskQueue(queue)
                .build();
        var last = "";
        for (var n = 0; n < count; n++) {
            var stub = client.newUntypedWorkflowStub("WorkerKeyWorkflow", options);
            last = stub.start().getRunId();
            stub.terminate("it has ended");
        }
        return last;
    }

    /** Uses a database created by Temporal CLI 1.5.1, with an open run and a schedule. */
    @Test
    void dataOfAnEarlierServerIsPreserved() throws IOException {
        var state = Files.createDirectories(folder.resolve("state/kubeone"));
        try (var kept = new GZIPInputStream(LocalModeIT.class.getResourceAsStream("/local/temporal-1.5.1.db.gz"))) {
            Files.copy(kept, state.resolve("temporal.db"));
        }

        assertThat(run("list")).isZero();
        assertThat(out()).contains("Install prod 1.33.13 on 1 control plane", "ana@desk");
        forget();
        assertThat(run("schedule", "delete", "prod")).isZero();
        assertThat(run("schedule", "delete", "prod")).isNotZero();
    }

    private static List<String> awaitClosed(WorkflowClient client, int count) {
        return Awaitility.await(count + " closed runs")
                .atMost(Duration.ofMinutes(3)) // the server deletes runs asynchronously
                .until(
                        () -> client.listExecutions("ExecutionStatus != 'Running'")
                                .map(run -> run.getExecution().getWorkflowId())
                                .sorted()
                                .toList(),
                        ids -> ids.size() == count);
    }

    @Test
    void reportsAnInvalidDatabaseAndTheDataLoss() throws IOException {
        var state = Files.createDirectories(folder.resolve("state/kubeone"));
        Files.writeString(state.resolve("temporal.db"), "not a database, but long enough to have a header");

        assertThat(run("list")).isEqualTo(10);
        assertThat(err()).contains("temporal.db", "not a SQLite database", "mv ", "previous history and schedules");
        assertThat(state.resolve("temporal.db")).exists();
    }

    @Test
    void reportsAMissingServerInOneSentence() {
        assertThat(run("--address", "127.0.0.1:1", "status", "prod")).isEqualTo(14);

        assertThat(err().lines()).hasSize(1);
        assertThat(err()).startsWith("error: 127.0.0.1:1: contact the Temporal server:");
    }

    private static String connectedAddress(LocalMode local) {
        try (var server = local.open(Purpose.LOOK)) {
            return server.address();
        }
    }

    private void startWithoutWorker() {
        var manifest = ManifestSource.of("kubeone.yaml", folder).load().manifest();
        try (var server = LocalMode.of(console()).open(Purpose.LOOK)) {
            new Runs(server)
                    .start(
                            dev.kubeone.model.plan.RunKind.INSTALL,
                            new RunRequest(manifest, FileBundle.EMPTY, true, false, "ana@desk", RunOptions.NONE));
        }
    }

    private int run(String... arguments) {
        var console = console();
        return Program.run(arguments, console, new ServerDiscovery(console));
    }

    private ConsoleContext console() {
        return console(environment);
    }

    private ConsoleContext console(Map<String, String> variables) {
        return new ConsoleContext(
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                new BufferedReader(new StringReader("")),
                false,
                false,
                variables,
                folder,
                Clock.systemUTC());
    }

    private void forget() {
        out.reset();
        err.reset();
    }

    private String out() {
        return out.toString(UTF_8);
    }

    private String err() {
        return err.toString(UTF_8);
    }
}
