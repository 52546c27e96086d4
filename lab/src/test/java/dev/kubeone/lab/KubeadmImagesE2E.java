package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.images.ClusterImage;
import dev.kubeone.manifests.images.ClusterImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the catalog's image tags with every real kubeadm in the lab's mirror. Starts no hosts. */
@OnLabHosts
class KubeadmImagesE2E {
    private static final Path RELEASES =
            Path.of(System.getenv().getOrDefault("LAB_CACHE", "/var/cache/kubeone-lab"), "release");

    static List<String> versions() throws IOException {
        try (var directories = Files.list(RELEASES)) {
            return directories
                    .map(directory -> directory.getFileName().toString())
                    .filter(version -> Files.isExecutable(kubeadm(version)))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("versions")
    void theBaseImagesAreThoseThatKubeadmPulls(String version) {
        var pulled = Program.run(
                        Map.of(),
                        kubeadm(version).toString(),
                        "config",
                        "images",
                        "list",
                        "--kubernetes-version",
                        version)
                .mustSucceed()
                .output()
                .lines()
                .filter(line -> line.startsWith("registry.k8s.io/"))
                // Backups take etcdutl from the later image.
                .flatMap(image -> image.endsWith("/etcd:3.6.4-0")
                        ? Stream.of(image, "registry.k8s.io/etcd:3.6.5-0")
                        : Stream.of(image))
                .toList();

        assertThat(ClusterImages.ofVersion(version))
                .filteredOn(image -> image.part() == ClusterImage.Part.base)
                .extracting(ClusterImage::image)
                .containsExactlyInAnyOrderElementsOf(pulled);
    }

    private static Path kubeadm(String version) {
        return RELEASES.resolve(version).resolve("bin/linux/amd64/kubeadm");
    }
}
