package dev.kubeone.client.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.local.ServerDiscovery;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.connection.RpcDeadlines;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import io.grpc.Grpc;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.Status;
import io.grpc.TlsServerCredentials;
import io.grpc.stub.StreamObserver;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.api.workflowservice.v1.GetSystemInfoResponse;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.KeyManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The client and worker report the same error when the server rejects their API key. */
final class RejectedKeyTest {
    @TempDir
    private Path folder;

    private final Queue<Status.Code> answers = new ConcurrentLinkedQueue<>();
    private Server server;
    private volatile Status.Code answer = Status.Code.UNAUTHENTICATED;

    @BeforeEach
    void start() throws IOException, GeneralSecurityException {
        server = Grpc.newServerBuilderForPort(0, certificate())
                .addService(new Refusing())
                .build()
                .start();
        Files.writeString(folder.resolve("temporal.toml"), """
                [profile.default]
                address = "127.0.0.1:%d"
                api_key = "revoked"
                [profile.default.tls]
                server_ca_cert_path = "%s"
                """.formatted(server.getPort(), folder.resolve("ca.pem")));
    }

    /** Creates a local certificate, because API keys are sent only over TLS. */
    private ServerCredentials certificate() throws IOException, GeneralSecurityException {
        var store = folder.resolve("server.p12");
        var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        var command = keytool + " -genkeypair -alias server -keyalg EC -dname CN=temporal -ext san=ip:127.0.0.1"
                + " -storetype PKCS12 -storepass secret -keystore " + store;
        assertThat(new ProcessBuilder(command.split(" ")).inheritIO().start().onExit())
                .succeedsWithin(Duration.ofSeconds(30))
                .satisfies(ended -> assertThat(ended.exitValue()).isZero());
        var keys = KeyStore.getInstance(store.toFile(), "secret".toCharArray());
        Files.writeString(
                folder.resolve("ca.pem"),
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(keys.getCertificate("server").getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
        var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, "secret".toCharArray());
        return TlsServerCredentials.newBuilder()
                .keyManager(managers.getKeyManagers())
                .build();
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
    }

    @ParameterizedTest
    @EnumSource(
            value = Status.Code.class,
            names = {"UNAUTHENTICATED", "PERMISSION_DENIED"})
    void aRejectedKeyIsTheSameFailureForClientAndWorker(Status.Code code) {
        answer = code;

        assertThat(asClient().kind()).isEqualTo(FailureKind.CREDENTIALS);
        assertThat(asWorker()).isEqualTo(asClient());
    }

    @Test
    void aRejectedKeyEndsBothWithTheCodeOfCredentials() {
        assertThat(asClient().kind().exitCode()).isEqualTo(15);
        assertThat(asWorker().kind().exitCode()).isEqualTo(15);
    }

    @Test
    void aWorkerWaitsForAServerThatIsStarting() {
        answers.addAll(List.of(Status.Code.UNAVAILABLE, Status.Code.UNAVAILABLE));

        assertThat(asWorker().kind())
                .as("it reaches the answer after the start")
                .isEqualTo(FailureKind.CREDENTIALS);
        assertThat(answers).isEmpty();
    }

    private Failure asClient() {
        var nowhere = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        var console = new ConsoleContext(
                nowhere,
                nowhere,
                new BufferedReader(new StringReader("")),
                false,
                false,
                environment(),
                folder,
                Clock.systemUTC());
        return catchThrowableOfType(
                        OperatorException.class,
                        () -> new ServerDiscovery(console).open(ServerFlags.NONE, Purpose.LOOK))
                .failure();
    }

    private Failure asWorker() {
        return catchThrowableOfType(
                        OperatorException.class,
                        () -> TemporalConnection.open(ServerProfile.read(environment()), RpcDeadlines.WORKER))
                .failure();
    }

    private Map<String, String> environment() {
        return Map.of("TEMPORAL_CONFIG_FILE", folder.resolve("temporal.toml").toString());
    }

    private final class Refusing extends WorkflowServiceGrpc.WorkflowServiceImplBase {
        @Override
        public void getSystemInfo(GetSystemInfoRequest request, StreamObserver<GetSystemInfoResponse> response) {
            var code = Objects.requireNonNullElse(answers.poll(), answer);
            response.onError(
                    code.toStatus().withDescription("the key is revoked").asRuntimeException());
        }
    }
}
