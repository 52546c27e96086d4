package dev.kubeone.catalog.components;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.releases.KubernetesReleases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Verifies that each catalog directory defines one complete component. */
class ComponentCatalogTest {
    private static final Path FOLDER = Path.of("src/main/resources/catalog/components");

    private static List<String> names(Path folder) throws IOException {
        try (var entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void indexListsEveryDirectory() throws IOException {
        var expected = new ArrayList<>(names(FOLDER));
        expected.remove("index.txt");

        assertThat(Files.readAllLines(FOLDER.resolve("index.txt")))
                .as("one name a line in index.txt")
                .isEqualTo(expected);
        assertThat(ComponentCatalog.bundled().components())
                .extracting(Component::name)
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void appliesEveryFileInDirectory() throws IOException {
        for (var component : ComponentCatalog.bundled().components()) {
            var folder = FOLDER.resolve(component.name());
            var files = new ArrayList<>(names(folder));
            files.remove("component.yaml");
            var named = new ArrayList<String>();
            new YAMLMapper()
                    .readTree(folder.resolve("component.yaml").toFile())
                    .get("manifests")
                    .forEach(file -> named.add(file.asText()));

            assertThat(named).as(component.name()).containsExactlyInAnyOrderElementsOf(files);
        }
    }

    @Test
    void itsImagesComeFromTheRegistryOfTheManifest() {
        var metrics = ComponentCatalog.bundled().find("metrics-server").orElseThrow();

        assertThat(metrics.images("1.34.4", "").values())
                .containsExactly("registry.k8s.io/metrics-server/metrics-server:v0.9.0");
        assertThat(metrics.images("1.34.4", "registry.example.com:5000/k8s").values())
                .containsExactly("registry.example.com:5000/k8s/metrics-server/metrics-server:v0.9.0");
    }

    @Test
    void anImageMayDifferByRelease() throws IOException {
        var image = new YAMLMapper().readValue("{'1.33': r/a:33, '1.35': r/a:35}", VersionedImage.class);

        assertThat(List.of("1.32.1", "1.33.0", "1.34.4", "v1.35.0", "1.36.1"))
                .extracting(version -> image.of(version, ""))
                .containsExactly("r/a:33", "r/a:33", "r/a:33", "r/a:35", "r/a:35");
    }

    /** The etcd client must match the server version, and this image is already on the node. */
    @Test
    void queriesEtcdWithItsOwnImage() {
        for (var release : KubernetesReleases.bundled().releases()) {
            for (var name : List.of("etcd-defrag", "backups-restic")) {
                assertThat(ComponentCatalog.bundled().find(name).orElseThrow().images(release.newest(), ""))
                        .as(name + " with Kubernetes " + release.minor())
                        .containsEntry("etcd", KubernetesReleases.REGISTRY + "/etcd:" + release.etcd());
            }
        }
    }

    @Test
    void canalAndCiliumEnforceNetworkPolicies() {
        assertThat(ComponentCatalog.bundled().components())
                .filteredOn(Component::enforcesNetworkPolicies)
                .extracting(Component::name)
                .containsExactlyInAnyOrder("canal", "cilium");
    }

    @Test
    void componentRequiresDirectory() {
        assertThat(ComponentCatalog.bundled().find("nothing")).isEmpty();
    }
}
