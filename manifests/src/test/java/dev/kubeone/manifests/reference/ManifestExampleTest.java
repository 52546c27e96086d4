package dev.kubeone.manifests.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.fields.ClusterFields;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.reading.ReadResult;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.UpstreamFields;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.manifests.schema.YamlTree;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ManifestExampleTest {
    @Test
    void minimalManifestIsValid() {
        ReadResult reading =
                ManifestReader.of(ManifestExample.least()).named("f").read();

        assertThat(reading.problems()).isEmpty();
        assertThat(reading.warnings()).isEmpty();
    }

    @Test
    void fullManifestEqualsMinimalUntilUncommented() {
        ReadResult reading =
                ManifestReader.of(ManifestExample.full()).named("f").read();

        assertThat(reading.problems()).isEmpty();
        assertThat(reading.manifest())
                .isEqualTo(ManifestReader.of(ManifestExample.least())
                        .named("f")
                        .read()
                        .manifest());
    }

    @Test
    void everyFieldOfFullManifestIsValid() {
        Diagnostics diagnostics = found();

        assertThat(diagnostics.problems()).isEmpty();
    }

    @Test
    void containsEveryEffectiveKubeOneField() {
        Diagnostics diagnostics = found();

        assertThat(UpstreamFields.leaves().stream()
                        .filter(leaf -> !UpstreamFields.ignored(leaf))
                        .map(leaf -> leaf.replaceAll("(\\[\\]|\\{\\})$", ""))
                        .toList())
                .allSatisfy(leaf -> assertThat(diagnostics.given(leaf)).as(leaf).isTrue());
    }

    private static Diagnostics found() {
        Diagnostics diagnostics = new Diagnostics();
        assertThat(YamlTree.parse(uncommented(), diagnostics)
                        .map(root -> ClusterFields.SHAPE.read(root, YamlPath.ROOT, diagnostics)))
                .isPresent();
        return diagnostics;
    }

    private static String uncommented() {
        return ManifestExample.full()
                .lines()
                .map(line -> line.matches("#( \\S.*)?") ? line : line.startsWith("#") ? line.substring(1) : line)
                .collect(Collectors.joining("\n"));
    }
}
