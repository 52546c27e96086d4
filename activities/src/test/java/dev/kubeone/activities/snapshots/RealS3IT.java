package dev.kubeone.activities.snapshots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsServer;
import dev.kubeone.activities.fixtures.PrivateCa;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.Processes;
import dev.kubeone.testing.SeparateJvm;
import dev.kubeone.testing.TinyProxy;
import dev.kubeone.testing.Tools;
import dev.kubeone.transfer.http.Http;
import dev.kubeone.transfer.stores.S3Options;
import dev.kubeone.transfer.stores.S3Parts;
import dev.kubeone.transfer.stores.S3Store;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Uses MinIO's S3 and STS APIs, with a private CA, behind a real proxy, and a bucket with Object Lock retention. */
class RealS3IT {
    private static final String BUCKET = "locked";
    private static final String ID = "worker";
    private static final String SECRET = "marker-of-the-store";

    /** MinIO derives the name from the client ID. */
    private static final String ROLE = "arn:minio:iam:::role/yN3HVm1v9Bn8k4Qgjs_NRmoDHqY";

    @TempDir
    private static Path folder;

    private static final int PORT = DevServer.freePort();
    private static final List<Runnable> STOPS = new ArrayList<>();
    private static PrivateCa ca;
    private static HttpsServer identities;
    private static TinyProxy proxy;
    private static S3Client admin;

    @TempDir
    private Path home;

    @BeforeAll
    static void start() throws Exception {
        Tools.assume("minio");
        proxy = new TinyProxy(folder);
        STOPS.add(proxy::close);
        ca = new PrivateCa(folder.resolve("ca"));
        identities = ca.server();
        STOPS.add(() -> identities.stop(0));
        var issuer = "https://127.0.0.1:" + identities.getAddress().getPort();
        identities.createContext(
                "/discovery",
                exchange -> PrivateCa.respond(exchange, 200, Map.of("issuer", issuer, "jwks_uri", issuer + "/keys")));
        identities.createContext("/keys", exchange -> PrivateCa.respond(exchange, 200, ca.keySet()));
        var log = folder.resolve("minio.log");
        var minio = Processes.start(
                log,
                Map.of(
                        "HOME",
                        folder.toString(),
                        "SSL_CERT_FILE",
                        ca.certificate().toString(),
                        "MINIO_ROOT_USER",
                        ID,
                        "MINIO_ROOT_PASSWORD",
                        SECRET,
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_BROWSER",
                        "off",
                        "MINIO_IDENTITY_OPENID_CONFIG_URL",
                        issuer + "/discovery",
                        "MINIO_IDENTITY_OPENID_ROLE_POLICY",
                        "readwrite",
                        "MINIO_IDENTITY_OPENID_CLIENT_ID",
                        "sts"),
                "minio",
                "server",
                "--address",
                "127.0.0.1:" + PORT,
                "--certs-dir",
                folder.resolve("ca").toString(),
                folder.resolve("data").toString());
        STOPS.add(() -> Processes.kill(minio));
        Processes.awaitPort(minio, PORT, log);
        var http = Http.of(Map.of("SSL_CERT_FILE", ca.certificate().toString()));
        var trust = http.tls().trust();
        admin = S3Client.builder()
                .endpointOverride(URI.create("https://127.0.0.1:" + PORT))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(() -> AwsBasicCredentials.create(ID, SECRET))
                .httpClientBuilder(
                        UrlConnectionHttpClient.builder().tlsTrustManagersProvider(() -> new TrustManager[] {trust}))
                .build();
        var ready = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + PORT + "/minio/health/cluster"));
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> http.status(ready, Duration.ofSeconds(30)) == 200);
        admin.createBucket(request -> request.bucket(BUCKET).objectLockEnabledForBucket(true));
        admin.putObjectLockConfiguration(request -> request.bucket(BUCKET)
                .objectLockConfiguration(lock -> lock.objectLockEnabled(ObjectLockEnabled.ENABLED)
                        .rule(rule -> rule.defaultRetention(retention -> retention
                                .mode(ObjectLockRetentionMode.COMPLIANCE)
                                .days(1)))));
    }

    @AfterAll
    static void stop() {
        STOPS.forEach(Runnable::run);
    }

    /** Stores a file of the given size under the given prefix, reads it and deletes it. Prints the outcome. */
    static final class Worker {
        private Worker() {}

        public static void main(String[] arguments) throws IOException {
            var endpoint = Optional.of(URI.create(System.getenv("AWS_ENDPOINT_URL")));
            var files = new ArchiveFiles(
                    new S3Store(new S3Options(BUCKET, arguments[0], endpoint, true, ""), "KUBEONE_SNAPSHOTS"));
            try {
                files.write("demo", "backup", sink -> sink.write(new byte[Integer.parseInt(arguments[1])]));
                System.out.println("read "
                        + files.read("demo", "backup", content -> content.readAllBytes().length)
                                .orElseThrow());
                files.delete("demo", "backup");
                System.out.println("left " + files.list("demo"));
            } catch (OperatorException e) {
                System.out.println(e.failure().kind() + " " + e.getMessage());
            }
        }
    }

    /** The worker reaches the servers only through the proxy. */
    private String backUp(String prefix, int size, Map<String, String> settings) throws IOException {
        var environment = new HashMap<>(Map.of(
                "https_proxy",
                proxy.url(),
                "SSL_CERT_FILE",
                ca.certificate().toString(),
                "AWS_REGION",
                "us-east-1",
                "AWS_ENDPOINT_URL",
                "https://" + TinyProxy.TARGET + ":" + PORT));
        environment.putAll(settings);
        var output = SeparateJvm.run(home, environment, Worker.class, prefix, String.valueOf(size));
        assertThat(output).doesNotContain("marker");
        return output;
    }

    private Map<String, String> webIdentity(String audience) throws IOException {
        var token = ca.token(Map.of("sub", "system:serviceaccount:kubeone:worker", "aud", audience));
        return Map.of(
                "AWS_ROLE_ARN",
                ROLE,
                "AWS_WEB_IDENTITY_TOKEN_FILE",
                Files.writeString(home.resolve("token"), token).toString());
    }

    private void configure(String file, String text) throws IOException {
        var path = home.resolve(".aws").resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    @Test
    void aWebIdentityStoresABackupInPartsThatADeletionCannotDestroy() throws IOException {
        var size = S3Parts.PART + 1;

        assertThat(backUp("web", size, webIdentity("sts"))).contains("read " + size, "left []");

        var version = admin.listObjectVersions(request -> request.bucket(BUCKET).prefix("web/"))
                .versions()
                .get(0);
        assertThatThrownBy(() -> admin.deleteObject(
                        request -> request.bucket(BUCKET).key(version.key()).versionId(version.versionId())))
                .isInstanceOf(S3Exception.class)
                .hasMessageContaining("WORM protected");
    }

    @Test
    void aRejectedWebIdentityIsReportedInsteadOfTryingTheNextSource() throws IOException {
        configure("config", "[default]\naws_access_key_id = %s\naws_secret_access_key = %s\n".formatted(ID, SECRET));

        assertThat(backUp("rejected", 1, webIdentity("another-service")))
                .contains(
                        "CREDENTIALS",
                        "the web identity of AWS_WEB_IDENTITY_TOKEN_FILE failed",
                        "must match configured OpenID Client ID");
    }

    @Test
    void aProfileAssumesARole() throws IOException {
        configure("config", """
                [profile user]
                aws_access_key_id = %s
                aws_secret_access_key = %s
                [profile backups]
                role_arn = %s
                source_profile = user
                """.formatted(ID, SECRET, ROLE));

        assertThat(backUp("role", 1, Map.of("AWS_PROFILE", "backups"))).contains("read 1");
    }

    /** No SSO portal runs outside AWS, so this one implements the documented GetRoleCredentials call. */
    @Test
    void aProfileUsesAnSsoSession() throws IOException {
        identities.createContext(
                "/federation/credentials",
                exchange -> PrivateCa.respond(
                        exchange,
                        "session".equals(exchange.getRequestHeaders().getFirst("x-amz-sso_bearer_token")) ? 200 : 401,
                        Map.of(
                                "roleCredentials",
                                Map.of(
                                        "accessKeyId",
                                        ID,
                                        "secretAccessKey",
                                        SECRET,
                                        "sessionToken",
                                        "",
                                        "expiration",
                                        Instant.now().plusSeconds(3600).toEpochMilli()))));
        configure("config", """
                [default]
                sso_session = test
                sso_account_id = 123456789012
                sso_role_name = backups
                [sso-session test]
                sso_region = us-east-1
                sso_start_url = https://example.invalid/start
                """);
        // The name is the SHA-1 of the session's name.
        configure(
                "sso/cache/a94a8fe5ccb19ba61c4c0873d391e987982fbbd3.json",
                "{\"accessToken\": \"session\", \"expiresAt\": \"%s\"}"
                        .formatted(Instant.now().plusSeconds(3600)));

        assertThat(backUp(
                        "sso",
                        1,
                        Map.of(
                                "AWS_ENDPOINT_URL_SSO",
                                "https://" + TinyProxy.TARGET + ":"
                                        + identities.getAddress().getPort())))
                .contains("read 1");
    }

    @Test
    void missingCredentialsAreReported() throws IOException {
        assertThat(backUp("none", 1, Map.of())).contains("CREDENTIALS", "none are configured", "a profile or a role");
    }

    @Test
    void aWrongProxyPasswordIsReportedAndNotRepeatedUntilTheAccountLocks() throws IOException {
        var before = proxy.requests().size();

        assertThat(backUp(
                        "proxy",
                        1,
                        Map.of(
                                "AWS_ACCESS_KEY_ID",
                                ID,
                                "AWS_SECRET_ACCESS_KEY",
                                SECRET,
                                "https_proxy",
                                proxy.url("wrong-marker"))))
                .contains("Unable to tunnel through proxy");
        assertThat(proxy.requests().size() - before).isLessThanOrEqualTo(10);
    }
}
