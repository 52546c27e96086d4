package dev.kubeone.activities.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.steps.kubernetes.KubeadmObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the objects that a drift check expects with those that {@link KubeadmObjectsIT} has recorded. */
class KubeadmObjectsTest {
    static final Path RECORDED = Path.of("src/test/resources/golden/kubeadm-objects");

    /** The objects that {@link Fabric8KubeadmAddons} checks by themselves. */
    private static final List<String> WORKLOADS_AND_SETTINGS = List.of(
            "ConfigMap kube-public/cluster-info",
            "ConfigMap kube-system/coredns",
            "ConfigMap kube-system/kube-proxy",
            "ConfigMap kube-system/kubeadm-config",
            "ConfigMap kube-system/kubelet-config",
            "DaemonSet kube-system/kube-proxy",
            "Deployment kube-system/coredns",
            "Service kube-system/kube-dns");

    /** Joins do not use anonymous discovery, which operators disable on purpose. The token expires after a minute. */
    private static final List<String> NOT_NEEDED = List.of(
            "Role kube-public/kubeadm:bootstrap-signer-clusterinfo",
            "RoleBinding kube-public/kubeadm:bootstrap-signer-clusterinfo",
            "Secret kube-system/bootstrap-token");

    static List<String> recorded() throws IOException {
        try (var files = Files.list(RECORDED)) {
            return files.map(file -> file.getFileName().toString().replace(".txt", ""))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("recorded")
    void everyObjectThatKubeadmCreatesIsKnown(String version) throws IOException {
        assertKnown(version, Files.readAllLines(RECORDED.resolve(version + ".txt")));
    }

    @Test
    void aNewReleaseNeedsARecording() throws IOException {
        var recorded = recorded();
        assertThat(KubernetesReleases.bundled().minors())
                .as("releases without a recording; see docs/contributing/testing.md")
                .filteredOn(minor -> recorded.stream().noneMatch(version -> version.startsWith(minor + ".")))
                .isEmpty();
    }

    static void assertKnown(String version, List<String> created) {
        var known = Stream.of(
                        KubeadmObject.of(version).stream().map(KubeadmObjectsTest::line),
                        WORKLOADS_AND_SETTINGS.stream(),
                        NOT_NEEDED.stream())
                .flatMap(lines -> lines);
        assertThat(created).containsExactlyInAnyOrderElementsOf(known.toList());
    }

    private static String line(KubeadmObject object) {
        return object.kind() + (object.kind().name().startsWith("Cluster") ? " /" : " kube-system/") + object.name();
    }
}
