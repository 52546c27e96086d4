package dev.kubeone.steps.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import dev.kubeone.model.manifest.ContainerRuntime;
import dev.kubeone.model.manifest.Containerd;
import dev.kubeone.model.manifest.ContainerdRegistry;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.Example;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The generated containerd configuration is valid TOML for any manifest values. */
class ContainerdTomlTest {
    private static final TomlMapper TOML = TomlMapper.builder().build();

    @ParameterizedTest
    @ValueSource(strings = {"1.7.27", "2.2.9"})
    void theConfigurationIsReadAsItIsMeant(String version) throws IOException {
        var hostile = "registry/pause:\"3\\10\"\n[plugins]\tx\u0001";
        var read = read(new ContainerdConfig(sandbox(hostile), version).configToml());
        var plugins = read.get("plugins");

        assertThat(read.get("version").asInt()).isEqualTo(version.startsWith("1.") ? 2 : 3);
        var image = version.startsWith("1.")
                ? plugins.get("io.containerd.grpc.v1.cri").get("sandbox_image")
                : plugins.get("io.containerd.cri.v1.images")
                        .get("pinned_images")
                        .get("sandbox");
        assertThat(image.asText()).isEqualTo(hostile);
        assertThat(plugins.toString())
                .contains("\"SystemdCgroup\":true", "\"config_path\":\"/etc/containerd/certs.d\"");
    }

    @Test
    void everyRegistryIsReadAsItIsMeant() throws IOException {
        var files = new ContainerdConfig(Example.behindMirrors(), "2.2").registries();

        assertThat(files).isNotEmpty();
        for (var file : files.values()) {
            assertThat(read(file).get("host").properties())
                    .allSatisfy(host -> assertThat(
                                    host.getValue().get("capabilities").toString())
                            .isEqualTo("[\"pull\",\"resolve\"]"));
        }
    }

    /** containerd derives the mirror hosts and their precedence from the order of the TOML tables. */
    @Test
    void mirrorsAreTablesInTheirOrder() {
        var registry = new ContainerdRegistry(
                List.of("https://b.example.com", "https://a.example.com"),
                false,
                new ContainerdRegistry.TlsConfig(false),
                null);
        var manifest = with(new Containerd(Map.of("docker.io", registry), false, ""));

        assertThat(new ContainerdConfig(manifest, "2.2").registries().get("docker.io"))
                .containsSubsequence("[host.\"https://b.example.com\"]", "[host.\"https://a.example.com\"]");
    }

    @ParameterizedTest
    @CsvSource({
        "1.7.27, '', auth, true",
        "2.0, '', auth, true",
        "2.2, '', '', true",
        "2.2, env:TOKEN, identitytoken, false"
    })
    void credentialsAreWhereThisContainerdSendsThemToATokenService(
            String version, String token, String login, boolean header) throws IOException {
        var auth = new ContainerdRegistry.Auth("", "", token.isEmpty() ? "env:AUTH" : "", token);
        var registries = Map.of(
                "docker.io", new ContainerdRegistry(List.of(), false, new ContainerdRegistry.TlsConfig(false), auth));
        var config = new ContainerdConfig(with(new Containerd(registries, false, "")), version);

        assertThat(read(config.configToml())
                        .findPath("configs")
                        .path("registry-1.docker.io")
                        .path("auth")
                        .properties())
                .extracting(Map.Entry::getKey)
                .isEqualTo(login.isEmpty() ? List.of() : List.of(login));
        assertThat(read(config.registries().get("docker.io"))
                        .findPath("authorization")
                        .isTextual())
                .isEqualTo(header);
    }

    private static JsonNode read(String toml) throws IOException {
        return TOML.readTree(toml);
    }

    private static KubeOneCluster sandbox(String image) {
        return with(new Containerd(Map.of(), false, image));
    }

    private static KubeOneCluster with(Containerd containerd) {
        return Example.manifest().toBuilder()
                .containerRuntime(new ContainerRuntime(containerd))
                .build();
    }
}
