package dev.kubeone.workflows.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.util.Durations;
import com.sun.net.httpserver.HttpServer;
import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.Processes;
import dev.kubeone.testing.Tier;
import io.temporal.api.workflowservice.v1.RegisterNamespaceRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Temporal server that requires a token, and whose certificate does not contain its address. */
@Tag(Tier.NIGHTLY)
class SecuredServerIT {
    private static final String CONFIGURATION = """
            log: {stdout: true, level: warn}
            persistence:
              defaultStore: sqlite
              visibilityStore: sqlite
              numHistoryShards: 1
              datastores:
                sqlite:
                  sql: {pluginName: sqlite, databaseName: default, connectAddr: localhost, connectProtocol: tcp,
                        connectAttributes: {mode: memory, cache: private}, maxConns: 1, maxIdleConns: 1}
            global:
              membership: {broadcastAddress: 127.0.0.1}
              tls: {frontend: {server: {certFile: "%s", keyFile: "%s"}}}
              authorization:
                authorizer: default
                claimMapper: default
                jwtKeyProvider: {keySourceURIs: ["http://127.0.0.1:%d/"]}
            clusterMetadata:
              failoverVersionIncrement: 10
              masterClusterName: active
              currentClusterName: active
              clusterInformation:
                active: {enabled: true, initialFailoverVersion: 1, rpcName: frontend, rpcAddress: "127.0.0.1:%d"}
            services:
            """;

    @TempDir
    private static Path directory;

    private static final int PORT = DevServer.freePort();
    private static ServerCertificate tls;
    private static HttpServer keySource;
    private static Process server;
    private static String token;

    @BeforeAll
    static void start() throws Exception {
        var binary = DevServer.program().resolveSibling("temporal-server");
        Assumptions.assumeTrue(
                Files.isExecutable(binary), "needs temporal-server, which lab/lib/temporal.sh server builds");
        tls = ServerCertificate.create(directory);
        var issuer = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        token = administratorToken(issuer);
        keySource = publish((RSAPublicKey) issuer.getPublic());
        var configuration = new StringBuilder(CONFIGURATION.formatted(
                tls.certificate(), tls.key(), keySource.getAddress().getPort(), PORT));
        var command = new ArrayList<>(List.of(
                binary.toString(),
                "--config-file",
                directory.resolve("server.yaml").toString(),
                "start"));
        for (var service : List.of("frontend", "internal-frontend", "history", "matching")) {
            configuration.append("  %s: {rpc: {grpcPort: %d, membershipPort: %d, bindOnLocalHost: true}}%n"
                    .formatted(
                            service, service.equals("frontend") ? PORT : DevServer.freePort(), DevServer.freePort()));
            command.add("--service=" + service);
        }
        Files.writeString(directory.resolve("server.yaml"), configuration);
        var log = directory.resolve("server.log");
        server = Processes.start(log, Map.of(), command.toArray(String[]::new));
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .failFast(() ->
                        assertThat(server.isAlive()).as(Files.readString(log)).isTrue())
                .ignoreExceptions()
                .untilAsserted(SecuredServerIT::createNamespace);
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            Processes.kill(server);
        }
        if (keySource != null) {
            keySource.stop(0);
        }
    }

    @Test
    void registersSearchAttributesWithTheServerNameAndTheApiKey() throws IOException {
        try (var connection = open(ServerCertificate.NAME, token)) {
            Awaitility.await("the namespace to reach every service")
                    .atMost(Duration.ofSeconds(30))
                    .until(connection::registerRunAttributes);
        }
    }

    @Test
    void withoutTheServerNameAdvisesSettingIt() {
        assertThatThrownBy(() -> open("", token)).hasMessageContaining("TEMPORAL_TLS_SERVER_NAME");
    }

    @Test
    void withoutTheApiKeyTheServerRefusesToRegisterSearchAttributes() throws IOException {
        try (var connection = open(ServerCertificate.NAME, "")) {
            assertThat(connection.registerRunAttributes()).isFalse();
        }
    }

    private static TemporalConnection open(String serverName, String apiKey) throws IOException {
        return TemporalConnection.open(tls.profile(PORT, serverName, apiKey), RpcDeadlines.COMMAND);
    }

    private static void createNamespace() throws IOException {
        try (var connection = open(ServerCertificate.NAME, token)) {
            connection
                    .stubs()
                    .blockingStub()
                    .registerNamespace(RegisterNamespaceRequest.newBuilder()
                            .setNamespace("default")
                            .setWorkflowExecutionRetentionPeriod(Durations.fromDays(1))
                            .build());
        }
    }

    private static String administratorToken(KeyPair issuer) throws GeneralSecurityException {
        var header = "{\"alg\": \"RS256\", \"kid\": \"test\"}";
        var claims = "{\"sub\": \"test\", \"permissions\": [\"temporal-system:admin\"]}";
        var signed = base64(header.getBytes(UTF_8)) + "." + base64(claims.getBytes(UTF_8));
        var signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(issuer.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + base64(signature.sign());
    }

    private static HttpServer publish(RSAPublicKey key) throws IOException {
        var keys = """
                {"keys": [{"kty": "RSA", "alg": "RS256", "kid": "test", "n": "%s", "e": "%s"}]}
                """.formatted(
                        base64(key.getModulus().toByteArray()),
                        base64(key.getPublicExponent().toByteArray()))
                .getBytes(UTF_8);
        var http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, keys.length);
                exchange.getResponseBody().write(keys);
            }
        });
        http.start();
        return http;
    }

    private static String base64(byte[] content) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(content);
    }
}
