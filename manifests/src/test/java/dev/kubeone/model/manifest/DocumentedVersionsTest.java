package dev.kubeone.model.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.manifests.reference.ManifestExample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that example manifests use a release that both Kubernetes and machine-controller support. */
class DocumentedVersionsTest {
    /** Fixed, so that the build does not depend on the calendar. Set it to the current date for each release. */
    private static final LocalDate REVIEWED_ON = LocalDate.of(2026, 12, 25);

    private static final KubernetesReleases RELEASES = KubernetesReleases.bundled();
    private static final Pattern VERSION = Pattern.compile("versions:\\s+\\{?(?:#.*\\s+)*kubernetes: ([0-9.]+)");

    static List<Path> documents() throws IOException {
        try (var files = Files.walk(Path.of("../docs/examples"))) {
            var examples = files.filter(file -> file.toString().matches(".*([.]yaml|terraform/\\w+/README[.]md)"))
                    .filter(file -> !file.endsWith("fleet.yaml"));
            return Stream.concat(Stream.of(Path.of("../README.md")), examples.sorted())
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("documents")
    void theReadmeAndTheExamplesUseASupportedRelease(Path document) throws IOException {
        assertSupported(Files.readString(document));
    }

    @Test
    void configPrintUsesASupportedRelease() {
        assertSupported(ManifestExample.least());
        assertSupported(ManifestExample.full());
    }

    private static void assertSupported(String text) {
        var versions = VERSION.matcher(text).results().map(found -> found.group(1));

        assertThat(versions)
                .isNotEmpty()
                .allSatisfy(version -> assertThat(RELEASES.of(version))
                        .get()
                        .matches(release -> release.supportedOn(REVIEWED_ON), "supported on " + REVIEWED_ON)
                        .matches(RELEASES::machinesSupport, "supported by machine-controller"));
    }
}
