package dev.kubeone.client.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.protobuf.ByteString;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepHeartbeat;
import dev.kubeone.testing.DevServer;
import dev.kubeone.workflows.connection.ServerProfile;
import io.temporal.api.common.v1.Payload;
import io.temporal.testserver.TestServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class NamedServerTest {
    private static final String FILE = "TEMPORAL_CONFIG_FILE";

    @TempDir
    private Path folder;

    @Test
    void aClientReadsRecordsOfANewerWorker() throws IOException {
        var port = DevServer.freePort();
        try (var running = TestServer.createPortBoundServer(port);
                var server = named(Map.of()).open(flags("127.0.0.1:" + port)).orElseThrow()) {
            assertThat(running).isNotNull();
            var read = server.client()
                    .getOptions()
                    .getDataConverter()
                    .fromPayload(
                            json("{\"step\": \"w-1/DrainNode\", \"says\": \"a\", \"fieldOfTomorrow\": 1}"),
                            StepHeartbeat.class,
                            StepHeartbeat.class);

            assertThat(read.step()).isEqualTo("w-1/DrainNode");
            assertThat(server.complete()).isFalse();
        }
    }

    @Test
    void withoutAnyNameThereIsNone() {
        assumeNoDefaultServer();
        assertThat(named(Map.of()).open(ServerFlags.NONE)).isEmpty();
    }

    @Test
    void aKeyWithoutAnAddressIsRefused() {
        assumeNoDefaultServer();
        assertThatThrownBy(() -> named(Map.of("TEMPORAL_API_KEY", "k")).open(ServerFlags.NONE))
                .isInstanceOfSatisfying(OperatorException.class, refused -> {
                    assertThat(refused.failure().kind()).isEqualTo(FailureKind.USAGE);
                    assertThat(refused).hasMessageContaining("an API key is configured without an address");
                });
    }

    static Stream<Arguments> settingsThatNameAnotherServer() {
        return Stream.of(
                arguments(
                        Map.of(FILE, "DIR/missing.toml"),
                        "missing.toml: read the Temporal configuration: the file does not exist"),
                arguments(Map.of(FILE, "DIR/missing.toml", "TEMPORAL_ADDRESS", "127.0.0.1:1"), "does not exist"),
                arguments(Map.of(FILE, "DIR"), "it is a directory"),
                arguments(Map.of(FILE, "DIR/temporal.toml"), "no profile \"default\" with an address"),
                arguments(Map.of(FILE, "DIR/temporal.toml", "TEMPORAL_PROFILE", "prod"), "Unable to find profile prod"),
                arguments(
                        Map.of(FILE, "DIR/temporal.toml", "TEMPORAL_PROFILE", "half"),
                        "profile \"half\" has no address"),
                arguments(Map.of(FILE, "DIR/temporal.toml", "TEMPORAL_PROFILE", "tls"), "missing.pem"),
                arguments(
                        Map.of("TEMPORAL_TLS_SERVER_CA_CERT_PATH", "DIR/ca.pem"),
                        "TLS is configured without an address"),
                arguments(
                        Map.of("TEMPORAL_TLS_CLIENT_KEY_PATH", "DIR/key.pem"), "TLS is configured without an address"));
    }

    @ParameterizedTest
    @MethodSource("settingsThatNameAnotherServer")
    void settingsThatCannotBeUsedNeverFallBackToTheLocalServer(Map<String, String> settings, String why)
            throws IOException {
        assumeNoDefaultServer();
        Files.writeString(folder.resolve("temporal.toml"), """
                [profile.half]
                namespace = "clusters"
                [profile.tls]
                address = "127.0.0.1:1"
                [profile.tls.tls]
                server_ca_cert_path = "%s"
                """.formatted(folder.resolve("missing.pem")));
        var environment = new TreeMap<>(settings);
        environment.replaceAll((name, value) -> value.replace("DIR", folder.toString()));

        assertThatThrownBy(() -> named(environment).open(ServerFlags.NONE))
                .isInstanceOfSatisfying(OperatorException.class, refused -> {
                    assertThat(refused.failure().kind()).isEqualTo(FailureKind.USAGE);
                    assertThat(refused).hasMessageContaining(why);
                });
    }

    private static void assumeNoDefaultServer() {
        Assumptions.assumeTrue(
                ServerProfile.read(Map.of()).address().isEmpty(), "SKIPPED: this user's temporal.toml names a server");
    }

    private NamedServer named(Map<String, String> more) {
        var environment = new TreeMap<>(more);
        environment.put("XDG_STATE_HOME", folder.toString());
        var nowhere = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        return new NamedServer(new ConsoleContext(
                nowhere,
                nowhere,
                new BufferedReader(new StringReader("")),
                false,
                false,
                environment,
                folder,
                Clock.systemUTC()));
    }

    private static ServerFlags flags(String address) {
        return new ServerFlags(address, "", "");
    }

    private static Payload json(String text) {
        return Payload.newBuilder()
                .putMetadata("encoding", ByteString.copyFromUtf8("json/plain"))
                .setData(ByteString.copyFromUtf8(text))
                .build();
    }
}
