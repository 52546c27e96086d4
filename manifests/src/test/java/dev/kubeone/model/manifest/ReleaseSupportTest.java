package dev.kubeone.model.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.catalog.releases.MachineSupport;
import dev.kubeone.manifests.reading.ManifestReader;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReleaseSupportTest {
    private static final String TODAY = "2026-12-25T12:00:00Z";
    private static final String NO_PROVIDER = "cloudProvider: {none: {}}";
    private static final String HETZNER = "cloudProvider: {hetzner: {}}\n";

    @Test
    void supportEndsAfterItsLastDay() {
        assertThat(warnings("1.34.4", NO_PROVIDER, "2026-10-27T23:59:59Z")).isEmpty();
        assertThat(warnings("1.34.4", NO_PROVIDER, "2026-10-28T00:00:00Z"))
                .containsExactly("Kubernetes 1.34 reached its end of support on 2026-10-27 and no longer receives"
                        + " security patches. Set versions.kubernetes to a supported version, such as 1.36.3.");
    }

    @Test
    void theAdviceNeverNamesAnUnsupportedRelease() {
        assertThat(warnings("1.34.4", NO_PROVIDER, "2027-07-01T00:00:00Z"))
                .singleElement()
                .asString()
                .endsWith("such as 1.37.2.");
        assertThat(warnings("1.34.4", NO_PROVIDER, "2099-01-01T00:00:00Z"))
                .singleElement()
                .asString()
                .endsWith("Update KubeOne. All Kubernetes releases in this version have reached their end of support.");
    }

    @Test
    void aReleaseThatIsTooNewNamesTheControllersThatAreDeployed() {
        assertThat(ofOlderControllers("1.37.2", HETZNER))
                .contains("machine-controller v1.66.2 and operating-system-manager v1.11.3 support Kubernetes up"
                        + " to 1.36, not 1.37. Use 1.36.3, or set machineController.deploy to false if the cluster"
                        + " needs no dynamicWorkers.");
        assertThat(ofOlderControllers("1.37.2", HETZNER + "operatingSystemManager: {deploy: false}"))
                .get()
                .asString()
                .startsWith("machine-controller v1.66.2 supports Kubernetes up to 1.36");
    }

    @Test
    void theControllersMatterOnlyIfDeployedAndTooOld() {
        assertThat(warnings("1.37.2", HETZNER, TODAY)).isEmpty();
        assertThat(ofOlderControllers("1.36.3", HETZNER)).isEmpty();
        assertThat(ofOlderControllers("1.37.2", NO_PROVIDER)).isEmpty();
        assertThat(ofOlderControllers("1.37.2", HETZNER + "machineController: {deploy: false}"))
                .isEmpty();
    }

    private static Optional<String> ofOlderControllers(String version, String provider) {
        var bundled = KubernetesReleases.bundled();
        var releases = new KubernetesReleases(
                bundled.programs(),
                "1.36",
                new MachineSupport("1.36", "v1.66.2", "v1.11.3"),
                List.of(),
                List.of(),
                bundled.releases(),
                List.of());
        return ReleaseSupport.tooNewForMachines(
                releases, releases.of(version).orElseThrow(), manifest(version, provider));
    }

    private static List<String> warnings(String version, String provider, String now) {
        return ReleaseSupport.warnings(manifest(version, provider), Clock.fixed(Instant.parse(now), ZoneOffset.UTC));
    }

    private static KubeOneCluster manifest(String version, String provider) {
        var reading = ManifestReader.of("""
                        apiVersion: kubeone.k8c.io/v1beta2
                        kind: KubeOneCluster
                        name: demo
                        versions: {kubernetes: %s}
                        controlPlane: {hosts: [{publicAddress: 192.0.2.11}]}
                        %s
                        """.formatted(version, provider)).read();
        assertThat(reading.problems()).isEmpty();
        return reading.manifest();
    }
}
