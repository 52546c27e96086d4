package dev.kubeone.client.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.images.HostedRegistry.Service;
import dev.kubeone.manifests.bundle.BlobDirectory;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.manifests.images.ImageCopy;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.RegistryConfiguration;
import dev.kubeone.testing.TinyProxy;
import dev.kubeone.transfer.http.Http;
import dev.kubeone.transfer.registry.RegistryLogin;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RegistriesTest {
    private static final String[] PLATFORMS = {
        "linux/386", "linux/amd64", "linux/amd64/v3", "linux/arm/v7", "linux/arm64/v8", "linux/amd64", "unknown/unknown"
    };
    private static final String AUTH =
            Http.basic("_json_key", HostedRegistry.PASSWORD).substring("Basic ".length());

    @TempDir
    private Path home;

    private final Map<String, String> environment = new HashMap<>();
    private final ByteArrayOutputStream warnings = new ByteArrayOutputStream();

    @ParameterizedTest
    @EnumSource
    void aBundleGetsEveryBaselineManifestOfItsArchitectures(Service service) throws IOException {
        try (var registry = new HostedRegistry(service)) {
            var digest = registry.add("private/app", PLATFORMS);
            use(registry);

            var image = download(registry.host() + "/private/app:1");

            assertThat(image.root().digest()).isEqualTo(digest);
            assertThat(layers(image, "amd64")).containsExactly("layer 1 linux/amd64", "layer 5 linux/amd64");
            assertThat(layers(image, "arm64")).containsExactly("layer 4 linux/arm64/v8");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCopyHasTheSameDigestAndIsMadeOnce(Service service) throws IOException {
        try (var from = new HostedRegistry(service);
                var to = new HostedRegistry(service)) {
            var digest = from.add("app", PLATFORMS);
            use(from, to);
            var copy = new ImageCopy(from.host() + "/app:1@" + digest, to.host() + "/private/app:1@" + digest, null);

            assertThat(new ImageMirror(console(), true).copy(copy)).isTrue();
            assertThat(new ImageMirror(console(), true).copy(copy)).isFalse();

            assertThat(to.digestOf("private/app")).isEqualTo(digest);
            assertThat(to.uploads)
                    .doesNotHaveDuplicates()
                    .filteredOn(blob -> blob.startsWith("layer"))
                    .hasSameSizeAs(PLATFORMS);
        }
    }

    @Test
    void eachRefusalHasItsOwnAdvice() throws IOException {
        try (var registry = new HostedRegistry(Service.DOCKER_HUB)) {
            registry.add("app", "linux/s390x");
            use(registry);
            Files.delete(home.resolve(".docker/config.json"));

            assertThatThrownBy(() -> download(registry.host() + "/app:2")).hasMessageContaining("image not found");
            assertThatThrownBy(() -> download(registry.host() + "/private/app:1"))
                    .hasMessageContaining("docker login " + registry.host());
            assertThatThrownBy(() -> download(registry.host() + "/app:1")).hasMessageContaining("no variant for amd64");
            var absent = new ImageCopy(registry.host() + "/app:2", registry.host() + "/copy:2", null);
            assertThatThrownBy(() -> new ImageMirror(console(), true).copy(absent))
                    .isInstanceOfSatisfying(
                            OperatorException.class,
                            e -> assertThat(e.failure().kind()).isEqualTo(FailureKind.RUNTIME));
            registry.manifestStatus = 429;
            assertThatThrownBy(() -> download(registry.host() + "/app:1")).hasMessageContaining("limits the rate");
        }
    }

    @Test
    void anUnreadableCaFileIsAUsageError() {
        environment.put("SSL_CERT_FILE", home.resolve("missing.pem").toString());

        assertThatThrownBy(() -> new ImageMirror(console(), false))
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        e -> assertThat(e.failure().kind()).isEqualTo(FailureKind.USAGE));
    }

    @Test
    void anIdentityTokenIsExchanged() throws IOException {
        try (var registry = new HostedRegistry(Service.QUAY)) {
            var digest = registry.add("private/app", "linux/amd64");
            use(registry);
            write(
                    ".docker/config.json",
                    "{'auths': {'%s': {'auth': 'MDAwOg==', 'identitytoken': 'identity'}}}".formatted(registry.host()));

            assertThat(download(registry.host() + "/private/app:1").root().digest())
                    .isEqualTo(digest);
        }
    }

    @Test
    void aMirrorThatLacksTheImageIsSkipped() throws IOException {
        try (var registry = new HostedRegistry(Service.QUAY)) {
            var digest = registry.add("second/library/alpine", "linux/amd64");
            write(".config/containers/registries.conf.d/hub.conf", """
                    [[registry]]
                    prefix = "docker.io"
                    location = "%1$s/none"
                    mirror = [{location = "%1$s/first", insecure = true}, {location = "%1$s/second", insecure = true}]
                    """.formatted(registry.host()));

            assertThat(download("alpine:1").root().digest()).isEqualTo(digest);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'proxies': {'default': {}}}                                                     | false
            {'auths': {'other.example': {'auth': 'dXNlcjo='}, 'docker.io': {}}}              | false
            {'auths': {'https://index.docker.io/v1/': {'auth': 'AUTH'}}}                     | true
            {'auths': {'https://index.docker.io/v1/': {}}, 'credsStore': 'store'}            | true
            {'credHelpers': {'docker.io': 'store'}, 'credsStore': 'missing'}                 | true
            {'credHelpers': {'other.example': 'missing'}, 'credsStore': 'empty'}             | false
            ""                                                                               | false
            """)
    void anOrdinaryDockerConfigurationIsRead(String configuration, boolean loggedIn) throws IOException {
        write(".docker/config.json", configuration.replace("AUTH", AUTH));
        var login =
                new JsonMapper().writeValueAsString(Map.of("Username", "_json_key", "Secret", HostedRegistry.PASSWORD));
        helper("store", "[ \"$1 $(cat)\" = 'get https://index.docker.io/v1/' ] && printf %s '" + login + "'");
        helper("empty", "cat >/dev/null; echo credentials not found in native keychain; exit 1");

        assertThat(new DockerLogins(console()).of("docker.io").map(RegistryLogin.Credentials::authorization))
                .isEqualTo(Optional.of("Basic " + AUTH).filter(any -> loggedIn));
        assertThat(warnings.size()).isZero();
    }

    @Test
    void aMissingHelperOrABrokenFileIsNamed() throws IOException {
        write(".docker/config.json", "{'credsStore': 'missing'}");
        assertThat(new DockerLogins(console()).of("docker.io")).isEmpty();
        assertThat(warnings.toString(UTF_8)).contains("docker-credential-missing failed");

        write(".docker/config.json", "{'auths': hunter2}");
        assertThatThrownBy(() -> new DockerLogins(console()).of("docker.io"))
                .hasMessageContaining(".docker/config.json")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aProxysPasswordIsSent() throws Exception {
        try (var proxy = new TinyProxy(home);
                var from = new HostedRegistry(Service.ECR);
                var to = new HostedRegistry(Service.ECR)) {
            var digest = from.add("app", "linux/amd64");
            use(from, to);
            var source = from.host().replace("127.0.0.1", TinyProxy.TARGET);
            var copy = new ImageCopy(source + "/app:1", to.host() + "/app:1", null);

            environment.put("HTTP_PROXY", proxy.url().replaceFirst("//.*@", "//"));
            assertThatThrownBy(() -> new ImageMirror(console(), true).copy(copy))
                    .isInstanceOfSatisfying(
                            OperatorException.class,
                            e -> assertThat(e.failure().kind()).isEqualTo(FailureKind.CREDENTIALS));
            environment.put("HTTP_PROXY", proxy.url("wrong"));
            assertThatThrownBy(() -> new ImageMirror(console(), true).copy(copy))
                    .hasMessageContaining("HTTP 40");
            environment.put("HTTP_PROXY", proxy.url(TinyProxy.PASSWORD));
            new ImageMirror(console(), true).copy(copy);

            assertThat(to.digestOf("app")).isEqualTo(digest);
            assertThat(proxy.requests()).anyMatch(request -> request.contains(source + "/v2/app/blobs/"));
        }
    }

    /** Logs in, and allows plain HTTP. */
    private void use(HostedRegistry... registries) throws IOException {
        var hosts = Stream.of(registries)
                .flatMap(each -> Stream.of(each.host(), each.host().replace("127.0.0.1", TinyProxy.TARGET)))
                .toList();
        write(
                ".config/containers/registries.conf",
                hosts.stream()
                        .map("[[registry]]\nlocation = '%s'\ninsecure = true\n"::formatted)
                        .collect(Collectors.joining()));
        write(
                ".docker/config.json",
                hosts.stream()
                        .map(host -> "'%s': {'auth': '%s'}".formatted(host, AUTH))
                        .collect(Collectors.joining(", ", "{'auths': {", "}}")));
    }

    private void helper(String name, String script) throws IOException {
        var file = Files.writeString(home.resolve("docker-credential-" + name), "#!/bin/sh\n" + script);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        Files.writeString(home.resolve(name), text.replace('\'', '"'));
    }

    private ConsoleContext console() {
        environment.put("HOME", home.toString());
        environment.put("PATH", home + ":" + System.getenv("PATH"));
        var err = new PrintStream(warnings, true, UTF_8);
        return new ConsoleContext(
                err, err, new BufferedReader(new StringReader("")), false, false, environment, home, Clock.systemUTC());
    }

    private BundleContents.Image download(String name) {
        return new ImageDownload(
                        console(),
                        new RegistryConfiguration("", false),
                        List.of("amd64", "arm64"),
                        new BlobDirectory(home))
                .image(name);
    }

    private List<String> layers(BundleContents.Image image, String architecture) {
        return image.on(architecture).stream()
                .map(blob ->
                        Assertions.contentOf(new BlobDirectory(home).file(blob).toFile()))
                .filter(content -> content.startsWith("layer"))
                .toList();
    }
}
