package dev.kubeone.activities.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsServer;
import dev.kubeone.activities.charts.Charts;
import dev.kubeone.activities.fixtures.ChartRegistry;
import dev.kubeone.activities.fixtures.PrivateCa;
import dev.kubeone.activities.kubernetes.AddonCluster.Wanted;
import dev.kubeone.helm.HelmChart;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.kubernetes.Releases.Release;
import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.NeedsLab;
import dev.kubeone.testing.SeparateJvm;
import dev.kubeone.testing.TinyProxy;
import dev.kubeone.transfer.http.Http;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Downloads and installs private charts with a real registry, proxy and API server. */
@NeedsLab
class PrivateChartsIT {
    private static final String AUTH = "auth: {username: 'env:CHARTS_USER', password: 'env:CHARTS_PASSWORD'}";

    @TempDir
    private static Path folder;

    private static PrivateCa ca;
    private static ChartRegistry registry;
    private static HttpsServer repository;
    private static AddonCluster cluster;
    private static String digest;

    @BeforeAll
    static void start() throws Exception {
        ca = new PrivateCa(folder.resolve("ca"));
        registry = new ChartRegistry(folder.resolve("registry"), ca, true, "127.0.0.1");
        digest = registry.push("team/demo", "1.0.0", chart("1.0.0"));
        for (var version : List.of("1.1.0+build", "2.0.0-rc.1")) {
            registry.push("team/demo", version, chart(version));
        }
        registry.push("public/demo", "3.0.0", chart("3.0.0"));
        repository = ca.server();
        serve("/charts/demo-1.0.0.tgz", chart("1.0.0"));
        serve("/charts/index.yaml", """
                apiVersion: v1
                entries:
                  other: [{version: 9.0.0, urls: [other.tgz]}]
                  demo:
                  - {dependencies: [{name: db, version: 7.0.0}], urls: [demo-1.0.0.tgz], version: 1.0.0}
                  - {version: 3.0.0, urls: ['oci://127.0.0.1:%1$d/public/demo:3.0.0']}
                  - {version: 1.1.0+build, urls: ['oci://127.0.0.1:%1$d/team/demo']}
                """.formatted(registry.port()).getBytes(StandardCharsets.UTF_8));
        cluster = new AddonCluster(Files.createDirectory(folder.resolve("cluster")));
    }

    @AfterAll
    static void stop() {
        registry.close();
        repository.stop(0);
        cluster.close();
    }

    private static byte[] chart(String version) {
        return ChartRepository.packed("demo", version);
    }

    private static void serve(String path, byte[] content) {
        repository.createContext(path, exchange -> {
            var allowed =
                    ChartRegistry.LOGIN.equals(exchange.getRequestHeaders().getFirst("Authorization"));
            PrivateCa.respond(exchange, allowed ? 200 : 401, allowed ? content : "denied");
        });
    }

    private static String expanded(String text) {
        return text.replace("REGISTRY", "127.0.0.1:" + registry.port())
                .replace("SERVER", "127.0.0.1:" + repository.getAddress().getPort())
                .replace("DIGEST", digest);
    }

    private static HelmChart download(
            Map<String, String> environment,
            String chart,
            String url,
            String version,
            String password,
            boolean insecure) {
        return new Charts(Http.of(environment))
                .of(new Release(
                        "shop",
                        "demo",
                        expanded(chart),
                        expanded(url),
                        version,
                        List.of(),
                        false,
                        Duration.ofMinutes(1),
                        insecure,
                        new Secret(password.isEmpty() ? "" : ChartRegistry.USER),
                        new Secret(password)));
    }

    private static HelmChart download(String chart, String url, String version, String password) {
        return download(Map.of("SSL_CERT_FILE", ca.certificate().toString()), chart, url, version, password, false);
    }

    private static void assertVersion(HelmChart chart, String version) {
        assertThat(((HelmChart.Archive) chart).content()).isEqualTo(chart(version));
    }

    /** Applies the releases in its arguments through a loopback port, as a worker does through a tunnel. */
    static final class Worker {
        private Worker() {}

        public static void main(String[] releases) {
            var client =
                    TunnelledApis.client(new Secret(System.getenv("ADMIN")), Integer.parseInt(System.getenv("PORT")));
            // Workers authenticate with a certificate, so a token that was read from a kubeconfig is not passed to
            // Helm.
            client.getConfiguration().setOauthToken(client.getConfiguration().getAutoOAuthToken());
            try (var target = new AddonCluster(client, () -> {})) {
                var charts = Stream.of(releases)
                        .collect(Collectors.toMap(release -> release, release -> Map.<String, String>of()));
                System.out.println(target.apply(new Wanted(Map.of(), "", charts)));
            }
        }
    }

    private static String apply(Path home, Map<String, String> more, String... releases) throws IOException {
        var environment = new HashMap<>(more);
        environment.put("ADMIN", cluster.kubeconfig(List.of()).reveal());
        environment.put("PORT", String.valueOf(cluster.client().getMasterUrl().getPort()));
        environment.put("SSL_CERT_FILE", ca.certificate().toString());
        return SeparateJvm.run(home, environment, Worker.class, releases);
    }

    private static String installedVersion(String namespace) {
        return cluster.client()
                .configMaps()
                .inNamespace(namespace)
                .withName("demo")
                .get()
                .getData()
                .get("text")
                .strip();
    }

    @Test
    void privateChartsInstallThroughAProxyAndLeaveNoCredentialsOnDisk(@TempDir Path home) throws Exception {
        // The user's own kubeconfig is irrelevant, even if it is broken.
        Files.writeString(
                Files.createDirectory(home.resolve(".kube")).resolve("config"),
                "{apiVersion: v1, kind: Config, current-context: deleted}");
        cluster.apply(Wanted.NOTHING.release("removed", "", ExampleObjects.configMap("removed", "a")));
        try (var proxy = new TinyProxy(folder);
                var proxied = new ChartRegistry(folder.resolve("proxied"), ca, true, TinyProxy.TARGET)) {
            proxied.push("team/demo", "1.2.0", chart("1.2.0"));
            var oci = TinyProxy.TARGET + ":" + proxied.port();
            var https = TinyProxy.TARGET + ":" + repository.getAddress().getPort();

            apply(
                    home,
                    Map.of(
                            "HTTPS_PROXY",
                            proxy.url(),
                            "http_proxy",
                            proxy.url(),
                            "NO_PROXY",
                            "*.example.com,fd00::/8",
                            "CHARTS_USER",
                            ChartRegistry.USER,
                            "CHARTS_PASSWORD",
                            ChartRegistry.PASSWORD),
                    "{releaseName: demo, namespace: oci, chartURL: 'oci://" + oci + "/team/demo', " + AUTH + "}",
                    "{releaseName: demo, namespace: url, chartURL: 'https://" + https + "/charts/demo-1.0.0.tgz', "
                            + AUTH + "}",
                    "{chart: demo, version: 1.0.0, namespace: index, repoURL: 'https://" + https + "/charts', " + AUTH
                            + "}");

            assertThat(Stream.of("oci", "url", "index").map(PrivateChartsIT::installedVersion))
                    .containsExactly("1.2.0", "1.0.0", "1.0.0");
            assertThat(cluster.find(ExampleObjects.configMap("removed", "a"))).isEmpty();
            assertThat(proxy.requests())
                    .contains("CONNECT " + oci + " HTTP/1.1", "CONNECT " + https + " HTTP/1.1")
                    .as("the API server is reached directly")
                    .allMatch(request -> request.startsWith("CONNECT " + TinyProxy.TARGET));
            assertThat(proxied.issued()).hasSize(1);
            assertNoFileContains(
                    home,
                    ChartRegistry.PASSWORD,
                    ChartRegistry.LOGIN.substring("Basic ".length()),
                    proxied.issued().get(0),
                    TinyProxy.PASSWORD);
        }
    }

    private static void assertNoFileContains(Path home, String... secrets) throws IOException {
        try (var all = Files.walk(home)) {
            for (var file : all.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .as("%s", file)
                        .doesNotContain(secrets);
            }
        }
    }

    @Test
    void aReleaseWithoutAuthUsesTheRegistryLoginOfTheWorkersUser(@TempDir Path home) throws IOException {
        Files.writeString(
                Files.createDirectory(home.resolve(".docker")).resolve("config.json"),
                expanded("{\"auths\": {\"REGISTRY\": {\"auth\": \"%s\"}}}")
                        .formatted(ChartRegistry.LOGIN.substring("Basic ".length())));

        // An unusable proxy does not matter for loopback, and so not for tunnels.
        apply(
                home,
                Map.of("HTTPS_PROXY", "socks4://127.0.0.1:" + DevServer.freePort()),
                expanded(
                        "{releaseName: demo, namespace: login, chartURL: 'oci://REGISTRY/team/demo', version: 1.0.x}"));

        assertThat(installedVersion("login")).isEqualTo("1.0.0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            oci://REGISTRY/team/demo        | ''                     | ''         | 1.1.0+build
            oci://REGISTRY/team/demo        | ''                     | <1.1       | 1.0.0
            oci://REGISTRY/team/demo        | ''                     | 2.0.0-rc.1 | 2.0.0-rc.1
            oci://REGISTRY/team/demo:1.0.0  | ''                     | ''         | 1.0.0
            oci://REGISTRY/team/demo@DIGEST | ''                     | ''         | 1.0.0
            demo                            | oci://REGISTRY/team/   | 1.0.0      | 1.0.0
            demo                            | https://SERVER/charts/ | ~1.0       | 1.0.0
            demo                            | https://SERVER/charts  | ''         | 3.0.0
            """)
    void everyFormOfReferenceSelectsItsVersion(String chart, String url, String version, String selected) {
        assertVersion(download(chart, url, version, ChartRegistry.PASSWORD), selected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            oci://REGISTRY/team/demo             | ''                    | 1.0.0 | false | CREDENTIALS | /token returned HTTP 401
            https://SERVER/charts/demo-1.0.0.tgz | ''                    | ''    | false | CREDENTIALS | auth is valid
            oci://REGISTRY/team/demo             | ''                    | 9.9.9 | true  | MANIFEST    | manifests/9.9.9 returned HTTP 404
            oci://REGISTRY/team/demo             | ''                    | 9.x   | true  | MANIFEST    | no version that matches 9.x
            oci://REGISTRY/team/demo:1.0.0       | ''                    | 1.1.0 | true  | MANIFEST    | no version that matches 1.1.0
            oci://REGISTRY                       | ''                    | ''    | true  | MANIFEST    | must have the form oci://
            typo                                 | https://SERVER/charts | ''    | true  | MANIFEST    | does not list the chart typo
            https://SERVER/charts/index.yaml     | ''                    | ''    | true  | MANIFEST    | not a packaged chart
            """)
    void aWrongReferenceOrPasswordIsNotRetried(
            String chart, String url, String version, boolean valid, FailureKind kind, String why) {
        assertThatThrownBy(() -> download(chart, url, version, valid ? ChartRegistry.PASSWORD : "wrong-marker"))
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        e -> assertThat(e.failure().kind()).isEqualTo(kind))
                .hasMessageContaining(why)
                .hasMessageNotContaining("marker");
    }

    @Test
    void credentialsReachNeitherAnotherReleaseNorAnotherServer() {
        assertVersion(download("oci://REGISTRY/team/demo", "", "1.0.0", ChartRegistry.PASSWORD), "1.0.0");

        assertThat(download("oci://REGISTRY/team/demo", "", "1.0.0", "")).isInstanceOf(HelmChart.InRegistry.class);
        assertThat(download("demo", "https://SERVER/charts", "1.1.0", ChartRegistry.PASSWORD))
                .isInstanceOf(HelmChart.InRegistry.class);
    }

    @Test
    void anUntrustedCertificateOrPlainHttpNeedsInsecure() throws Exception {
        try (var plain = new ChartRegistry(folder.resolve("plain"), ca, false, "127.0.0.1")) {
            plain.push("team/demo", "1.0.0", chart("1.0.0"));
            Map.of(registry, "for a private CA, set SSL_CERT_FILE", plain, "the registry does not use TLS")
                    .forEach((server, why) -> {
                        var url = "oci://127.0.0.1:" + server.port() + "/team/demo";

                        assertThatThrownBy(() -> download(Map.of(), url, "", "1.0.0", ChartRegistry.PASSWORD, false))
                                .hasMessageContaining(why);
                        assertVersion(download(Map.of(), url, "", "1.0.0", ChartRegistry.PASSWORD, true), "1.0.0");
                    });
        }
    }

    @Test
    void anUnreachableRegistryIsRetried() {
        assertThatThrownBy(() -> download("oci://127.0.0.1:" + DevServer.freePort() + "/team/demo", "", "", ""))
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        e -> assertThat(e.failure().kind().retryable()).isTrue())
                .hasMessageContaining("connection refused");
    }
}
