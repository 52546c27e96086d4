package dev.kubeone.catalog.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.kubeone.catalog.components.ComponentCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubernetesReleasesTest {
    private final KubernetesReleases releases = KubernetesReleases.bundled();

    @Test
    void theBundledReleasesAreInOrderWithoutGap() {
        assertThat(releases.minors()).containsExactly("1.33", "1.34", "1.35", "1.36", "1.37");
        assertThat(releases.releases()).allMatch(r -> r.kubeadmApi().equals("kubeadm.k8s.io/v1beta4"));
    }

    @Test
    void eachReleaseKnowsItsKubeadmAndWhatIsInstalledBesideIt() {
        assertThat(releases.kubeadmApi("1.34.4")).isEqualTo("kubeadm.k8s.io/v1beta4");
        assertThat(releases.programs()).isEqualTo(new Programs("2.3", "v1.9.1"));
        assertThatIllegalArgumentException().isThrownBy(() -> releases.kubeadmApi("1.20.0"));
    }

    @ParameterizedTest
    @CsvSource({
        "1.33.0, 3.5.21-0, true",
        "1.33.5, 3.5.21-0, true",
        "1.33.6, 3.5.24-0, true",
        "v1.33.13, 3.5.24-0, true",
        "1.33.99, 3.5.24-0, false",
        "1.34.1, 3.6.4-0, true",
        "1.34.2, 3.6.5-0, true",
        "1.37.0, 3.7.0-0, false"
    })
    void imageTagsAreThoseOfThePatchVersionOrOfTheNearestKnownOne(String version, String etcd, boolean known) {
        var release = releases.of(version).orElseThrow();

        assertThat(release.imageTagsOf(version).etcd()).isEqualTo(etcd);
        assertThat(release.knowsImageTagsOf(version)).isEqualTo(known);
    }

    @Test
    void rangesOfImageTagsAscendAndContainTheNewestPatchVersion() {
        for (var release : releases.releases()) {
            var previous = -1;
            for (var tags : release.imageTags()) {
                assertThat(tags.firstPatch()).as(release.minor()).isBetween(previous + 1, tags.lastPatch());
                previous = tags.lastPatch();
            }
            assertThat(release.knowsImageTagsOf(release.newest()))
                    .as(release.minor())
                    .isTrue();
        }
    }

    @Test
    void theMachineControllersSupportTheDefaultVersion() {
        assertThat(releases.defaultVersion()).isEqualTo("1.36.3");
        assertThat(releases.releases())
                .filteredOn(releases::machinesSupport)
                .extracting(KubernetesRelease::minor)
                .containsExactly("1.33", "1.34", "1.35", "1.36", "1.37");
    }

    /** After updating either controller, check which releases it supports and update machineSupport. */
    @Test
    void machineSupportWasCheckedForTheBundledControllers() {
        assertThat(image("machine-controller", "machineController"))
                .endsWith(":" + releases.machineSupport().machineController());
        assertThat(image("operating-system-manager", "operatingSystemManager"))
                .endsWith(":" + releases.machineSupport().operatingSystemManager());
    }

    private String image(String component, String name) {
        return ComponentCatalog.bundled()
                .find(component)
                .orElseThrow()
                .images(releases.defaultVersion(), "")
                .get(name);
    }

    @Test
    void theNewestPatchVersionOfAReleaseBelongsToIt() {
        assertThat(releases.releases())
                .allSatisfy(release -> assertThat(releases.of(release.newest())).contains(release));
        assertThat(releases.newest(34)).contains("1.34.4");
        assertThat(releases.newest(99)).isEmpty();
    }

    @Test
    void docsListEndOfSupportForEachRelease() throws IOException {
        var page = Files.readString(Path.of("../docs/guides/upgrade.md"));

        assertThat(releases.releases())
                .allSatisfy(release ->
                        assertThat(page).contains("| " + release.minor() + " | " + release.supportedUntil() + " |"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.3", "1.34", "1.34.", "1.340.1", "1.34.1-rc.1", "1.29.0", "1.34.99999999999", "", "v"})
    void nothingElseIsSupported(String version) {
        assertThat(releases.supports(version)).isFalse();
    }

    @Test
    void thePauseImageComesFromTheRegistryGiven() {
        assertThat(releases.pauseImage("1.33.0")).isEqualTo("registry.k8s.io/pause:3.10");
        assertThat(releases.pauseImage("1.36.0", "registry.example.com:5000"))
                .isEqualTo("registry.example.com:5000/pause:3.10.2");
        assertThatIllegalArgumentException().isThrownBy(() -> releases.pauseImage("1.20.0"));
    }
}
