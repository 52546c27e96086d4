package dev.kubeone.catalog.components;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.kubeone.catalog.releases.KubernetesReleases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every component records the upstream source it was compared with, or why it has none. */
class UpstreamTest {
    private static final String KUBEONE = "https://github.com/kubermatic/kubeone";

    static Stream<Named<Component>> withUpstream() {
        return ComponentCatalog.bundled().components().stream()
                .filter(component -> component.upstream().exists())
                .map(component -> Named.of(component.name(), component));
    }

    @ParameterizedTest
    @MethodSource("withUpstream")
    void projectLicenseAndPinnedFilesAreRecorded(Component component) {
        var upstream = component.upstream();

        assertThat(upstream.project()).startsWith("https://");
        assertThat(upstream.license()).as("SPDX identifier").isIn("Apache-2.0", "BUSL-1.1", "MIT");
        assertThat(upstream.comparedWith())
                .isNotEmpty()
                .allSatisfy(url -> assertThat(url)
                        .as("a path at a tag or commit")
                        .matches("https://.+/(blob|tree)/([a-z-]*\\d+\\.\\d+\\.\\d+|[0-9a-f]{8,40})/.+"));
    }

    @ParameterizedTest
    @MethodSource("withUpstream")
    void theRecordedVersionIsTheDeployedOne(Component component) {
        var upstream = component.upstream();
        var releases = KubernetesReleases.bundled().releases();
        var images = component.images(releases.get(releases.size() - 1).newest(), "");

        if (upstream.project().equals(KUBEONE)) {
            assertThat(upstream.version()).as("a commit").matches("[0-9a-f]{8,40}");
        } else {
            assertThat(images.values())
                    .as(
                            "run lab/lab compare %s with the new version's manifest, then update upstream",
                            component.name())
                    .anyMatch(image -> image.endsWith(":" + upstream.version()));
        }
    }

    @Test
    void theNoticeFileListsEveryUpstream() throws IOException {
        var listed = Files.readAllLines(Path.of("../NOTICE")).stream()
                .filter(line -> line.contains("https://"))
                .map(line -> line.replaceAll(" +", " "));

        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(withUpstream()
                        .map(Named::getPayload)
                        .map(component -> String.join(
                                " ",
                                component.name(),
                                component.upstream().license(),
                                component.upstream().project()))
                        .toList());
    }

    @Test
    void onlyComponentsWithoutImagesHaveNoUpstream() {
        assertThat(ComponentCatalog.bundled().components())
                .filteredOn(component -> !component.upstream().exists())
                .isNotEmpty()
                .allSatisfy(component -> assertThat(component.images()).isEmpty());
    }

    @Test
    void aDifferenceNeedsAReason() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Upstream.Difference(List.of("Deployment/a"), List.of("flag --v"), " "))
                .withMessageContaining("reason");
    }
}
