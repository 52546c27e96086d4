package dev.kubeone.workflows.connection;

import static dev.kubeone.workflows.Example.lane;
import static dev.kubeone.workflows.Example.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.testing.DevServer;
import dev.kubeone.workflows.Example;
import dev.kubeone.workflows.FakeWorld;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunAttributes;
import dev.kubeone.workflows.contract.RunContracts.InstallWorkflow;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.testserver.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemporalConnectionTest {
    @TempDir
    Path folder;

    @Test
    void usesTheServerFromTheEnvironmentAndReportsASilentOneUnreachable() throws IOException {
        var nobody = "127.0.0.1:" + DevServer.freePort();
        var profile = ServerProfile.read(environment("TEMPORAL_ADDRESS", nobody));
        assertThat(profile.address()).contains(nobody);
        assertThatThrownBy(() -> TemporalConnection.open(profile, RpcDeadlines.COMMAND))
                .isInstanceOfSatisfying(OperatorException.class, e -> {
                    assertThat(e.failure().kind()).isEqualTo(FailureKind.HOST_UNREACHABLE);
                    assertThat(e.failure().where()).isEqualTo(nobody);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://127.0.0.1:7233", "temporal.example.com", "two words:7233"})
    void rejectsAnInvalidAddressBeforeConnecting(String address) {
        var profile = ServerProfile.read(environment("TEMPORAL_ADDRESS", address));
        assertThatThrownBy(() -> TemporalConnection.open(profile, RpcDeadlines.COMMAND))
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        e -> assertThat(e.failure().kind()).isEqualTo(FailureKind.USAGE))
                .hasMessageContaining(address);
    }

    @Test
    void reportsAnUnresolvableNameInOneSentence() {
        assertThatThrownBy(
                        () -> TemporalConnection.open(ServerProfile.plain("nosuch.invalid:7233"), RpcDeadlines.COMMAND))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("nosuch.invalid")
                .hasMessageNotContaining("\n");
    }

    @ParameterizedTest
    @CsvSource({
        "false, HTTP/1.1 400 Bad Request, does not support gRPC",
        "true, HTTP/1.1 400 Bad Request, TEMPORAL_TLS=false",
        "false, '', TEMPORAL_TLS=true"
    })
    void eachUnexpectedResponseHasItsOwnAdvice(String tls, String answer, String cure) throws IOException {
        try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var answered =
                    CompletableFuture.runAsync(() -> answerOnce(server, answer), work -> new Thread(work).start());
            var environment = new HashMap<>(environment("TEMPORAL_ADDRESS", "127.0.0.1:" + server.getLocalPort()));
            environment.put("TEMPORAL_TLS", tls);

            assertThatThrownBy(() -> TemporalConnection.open(ServerProfile.read(environment), RpcDeadlines.COMMAND))
                    .hasMessageContaining(cure);
            answered.join();
        }
    }

    private static void answerOnce(ServerSocket server, String answer) {
        try (var client = server.accept()) {
            assertThat(client.getInputStream().read()).isNotNegative();
            client.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
            client.shutdownOutput();
            client.getInputStream().readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aCertificateThatIsNotThereIsNamed() {
        var environment = new HashMap<>(environment("TEMPORAL_ADDRESS", "127.0.0.1:7233"));
        environment.put("TEMPORAL_TLS_CLIENT_CERT_PATH", "/nowhere/cert.pem");
        environment.put("TEMPORAL_TLS_CLIENT_KEY_PATH", "/nowhere/key.pem");
        assertThatThrownBy(() -> TemporalConnection.open(ServerProfile.read(environment), RpcDeadlines.COMMAND))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("/nowhere/cert.pem does not exist");
    }

    @Test
    void aProfileNamesAServer() throws IOException {
        var file = Files.writeString(folder.resolve("temporal.toml"), """
                [profile.default]
                address = "temporal.example.com:7233"
                namespace = "clusters"
                """);
        var profile = ServerProfile.read(Map.of("TEMPORAL_CONFIG_FILE", file.toString()));
        assertThat(profile.address()).contains("temporal.example.com:7233");
        assertThat(profile.client().getNamespace()).isEqualTo("clusters");
    }

    @Test
    void anUnreadableProfileIsAUsageError() throws IOException {
        var file = Files.writeString(folder.resolve("temporal.toml"), "[profile.default\naddress=");
        assertThatThrownBy(() -> ServerProfile.read(Map.of("TEMPORAL_CONFIG_FILE", file.toString())))
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        e -> assertThat(e.failure().kind()).isEqualTo(FailureKind.USAGE));
    }

    @Test
    void withoutAServerReportsWhatToSet() {
        assertThatThrownBy(() -> TemporalConnection.open(ServerProfile.read(environment()), RpcDeadlines.COMMAND))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("TEMPORAL_ADDRESS");
    }

    @Test
    void onTheJavaTestServerARunSurvivesItsWorker() throws IOException {
        var port = DevServer.freePort();
        try (var server = TestServer.createPortBoundServer(port);
                var connection =
                        TemporalConnection.open(ServerProfile.plain("127.0.0.1:" + port), RpcDeadlines.WORKER)) {
            assertThat(server).isNotNull();
            assertThat(connection.isTestServer()).isTrue();
            assertThat(connection.registerRunAttributes()).isTrue();
            var world = new FakeWorld().wants("All", lane(step("cp-1", "A"), step("cp-1", "B")));
            world.holds("cp-1/A");
            var first =
                    WorkerSetup.newFactory(connection.client(), Names.TASK_QUEUE, Optional.empty(), world.activities());
            first.start();
            var request = Example.request("demo", true, false);
            var run = connection
                    .client()
                    .newWorkflowStub(
                            InstallWorkflow.class,
                            WorkflowOptions.newBuilder()
                                    .setTaskQueue(Names.TASK_QUEUE)
                                    .setTypedSearchAttributes(
                                            RunAttributes.atStart(RunKind.INSTALL, request.manifest()))
                                    .setWorkflowId(Names.clusterWorkflow("demo"))
                                    .build());
            WorkflowClient.start(run::install, request);
            Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> world.log.contains("start cp-1/A"));
            first.shutdownNow();
            first.awaitTermination(10, TimeUnit.SECONDS);
            world.open("cp-1/A");
            var second =
                    WorkerSetup.newFactory(connection.client(), Names.TASK_QUEUE, Optional.empty(), world.activities());
            second.start();
            assertThat(WorkflowStub.fromTyped(run).getResult(RunStatus.class).state())
                    .isEqualTo(RunState.DONE);
            second.shutdownNow();
            second.awaitTermination(10, TimeUnit.SECONDS);
        }
    }

    @Test
    void workerCallsWaitForAnUnavailableServerAndResume() throws IOException {
        var port = DevServer.freePort();
        TemporalConnection connection;
        try (var server = TestServer.createPortBoundServer(port)) {
            assertThat(server).isNotNull();
            connection = TemporalConnection.open(ServerProfile.plain("127.0.0.1:" + port), RpcDeadlines.WORKER);
        }
        try (connection) {
            var answer = CompletableFuture.supplyAsync(() -> connection
                    .client()
                    .getWorkflowServiceStubs()
                    .blockingStub()
                    .withDeadlineAfter(60, TimeUnit.SECONDS)
                    .getSystemInfo(GetSystemInfoRequest.getDefaultInstance()));
            // Wait long enough that exponential backoff would reach several seconds.
            Awaitility.await()
                    .during(Duration.ofSeconds(8))
                    .atMost(Duration.ofSeconds(10))
                    .until(() -> !answer.isDone());
            try (var server = TestServer.createPortBoundServer(port)) {
                assertThat(server).isNotNull();
                assertThat(answer).succeedsWithin(Duration.ofSeconds(3));
            }
        }
    }

    /** Returns an environment that hides this machine's Temporal profiles. */
    private Map<String, String> environment(String... pair) {
        var none = withoutSettings().toString();
        return pair.length == 0
                ? Map.of("TEMPORAL_CONFIG_FILE", none)
                : Map.of("TEMPORAL_CONFIG_FILE", none, pair[0], pair[1]);
    }

    private Path withoutSettings() {
        try {
            return Files.writeString(folder.resolve("none.toml"), "[profile.default]\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
