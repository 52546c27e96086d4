package dev.kubeone.steps.losses;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.components.VersionedImage;
import dev.kubeone.catalog.resources.Resource;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.templates.Templates;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.ObservedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewerComponentsTest {
    /** The images of KubeOne 1.15.2, by its names for them. */
    private static final Map<String, VersionedImage> KUBEONE = new Resource(Templates.class, "images.yaml")
            .read(text -> new YAMLMapper().readValue(text, new TypeReference<Map<String, VersionedImage>>() {}));

    private static final List<String> DEFAULTS = List.of(
            "quay.io/calico/calico:v3.33.0",
            "quay.io/calico/node:v3.33.0",
            "quay.io/calico/third-party-cni-plugins:v3.33.0",
            "docker.io/flannel/flannel:v0.24.4",
            "registry.k8s.io/dns/k8s-dns-node-cache:1.27.1",
            "registry.k8s.io/metrics-server/metrics-server:v0.9.0",
            "quay.io/kubermatic/machine-controller:v1.67.0",
            "quay.io/kubermatic/operating-system-manager:v1.12.0");

    private static final String CILIUM = "clusterNetwork: {cni: {cilium: {enableHubble: true}}}\n";

    private final ObservedCluster cluster = new ObservedCluster();

    @Test
    void theDefaultComponentsOfKubeOneAreNotDowngraded() throws IOException {
        use("hetzner", "1.36.3");

        assertThat(blockers(DEFAULTS)).isEmpty();
        assertThat(blocked(newer(DEFAULTS)))
                .containsExactlyInAnyOrder(
                        "canal", "nodelocaldns", "metrics-server", "machine-controller", "operating-system-manager");
    }

    @ParameterizedTest
    @CsvSource({
        "aws, Aws.*",
        "azure, Azure.*",
        "digitalocean, Digital[oO]cean.*",
        "gce, GCP.*",
        "hetzner, Hetzner.*",
        "kubevirt, KubeVirt.*",
        "nutanix, Nutanix.*",
        "openstack, Openstack.*",
        "vmwareCloudDirector, VMware.*",
        "vsphere, Vsphere.*"
    })
    void theCloudAndStorageControllersOfKubeOneAreNotDowngraded(String provider, String names) throws IOException {
        for (var version : List.of("1.35.4", "1.36.3", "1.37.2")) {
            use(provider, version);
            var images = ofKubeOne(names + "|CSISnapshotController", version);

            assertThat(blockers(images)).as(version).isEmpty();
            assertThat(blocked(newer(ofKubeOne(names, version)))).anyMatch(name -> name.startsWith("csi-"));
        }
    }

    @Test
    void theCiliumOfKubeOneIsNotDowngraded() {
        cluster.with(CILIUM);
        var images = ofKubeOne("Cilium.*|Hubble.*", "1.36.3");

        assertThat(blockers(images)).isEmpty();
        assertThat(blocked(newer(images))).containsExactly("cilium");
    }

    @Test
    void aNewerSidecarBlocksUnlessItCanBelongToAnotherDriver() throws IOException {
        use("hetzner", "1.36.3");
        var newer = "registry.k8s.io/sig-storage/csi-provisioner:v99.0.0";

        assertThat(blocked(List.of(newer))).containsExactly("csi-hetzner");
        assertThat(blockers(List.of(newer, "registry.k8s.io/sig-storage/csi-provisioner:v2.2.2")))
                .isEmpty();
    }

    @Test
    void aReleaseOfCiliumIsNotSkipped() {
        cluster.with(CILIUM);

        assertThat(blockers(List.of("quay.io/cilium/cilium:v1.19.2@sha256:0a1b")))
                .isEmpty();
        assertThat(blockers(List.of("quay.io/cilium/cilium:latest"))).isEmpty();
        run(List.of("quay.io/cilium/cilium:v1.18.4@sha256:0a1b"));
        assertThat(ObservedCluster.blockers(cluster.plan(RunKind.APPLY)))
                .anyMatch(why -> why.startsWith("NewerComponents: Cilium does not support skipping a minor release"));
    }

    /** Uses the provider's documented example with the observed hosts. */
    private void use(String provider, String version) throws IOException {
        var example = Files.readString(Path.of("../docs/examples/providers", provider + ".yaml"));
        var read = ManifestReader.of(example.replaceFirst("kubernetes: [0-9.]+", "kubernetes: " + version))
                .read();
        assertThat(read.problems()).isEmpty();
        var manifest = read.manifest();
        cluster.manifest = manifest.toBuilder()
                .controlPlane(cluster.manifest.controlPlane())
                .staticWorkers(cluster.manifest.staticWorkers())
                .build();
    }

    private static List<String> ofKubeOne(String names, String version) {
        return KUBEONE.entrySet().stream()
                .filter(image -> image.getKey().matches(names))
                .map(image -> image.getValue().of(version, ""))
                .toList();
    }

    /** Shows that the guard recognizes these images. */
    private static List<String> newer(List<String> images) {
        return images.stream()
                .map(image -> image.replaceFirst(":[^:]+$", ":v999.0.0"))
                .toList();
    }

    private void run(List<String> images) {
        cluster.api = cluster.api.toBuilder().adoptedImages(images).build();
    }

    private List<String> blockers(List<String> images) {
        run(images);
        return new NewerComponents(true)
                .blockers(cluster.view()).stream().map(Blocker::why).toList();
    }

    private Stream<String> blocked(List<String> images) {
        return blockers(images).stream().map(why -> why.substring(0, why.indexOf(" would be downgraded")));
    }
}
