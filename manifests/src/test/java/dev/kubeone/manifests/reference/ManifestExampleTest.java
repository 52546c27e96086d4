package dev.kubeone.manifests.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.fields.ClusterFields;
import dev.kubeone.manifests.fields.UpstreamFields;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.reading.ReadResult;
import dev.kubeone.manifests.schema.Findings;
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
        Findings findings = found();

        assertThat(findings.problems()).isEmpty();
    }

    @Test
    void containsEveryEffectiveKubeOneField() {
        Findings findings = found();

        assertThat(UpstreamFields.leaves().stream()
                        .filter(leaf -> !UpstreamFields.ignored(leaf))
                        .map(leaf -> leaf.replaceAll("(\\[\\]|\\{\\})$", ""))
                        .toList())
                .allSatisfy(leaf -> assertThat(findings.given(leaf)).as(leaf).isTrue());
    }

    private static Findings found() {
        Findings findings = new Findings();
        assertThat(YamlTree.parse(uncommented(), findings)
                        .map(root -> ClusterFields.SHAPE.read(root, YamlPath.ROOT, findings)))
                .isPresent();
        return findings;
    }

    private static String uncommented() {
        return ManifestExample.full()
                .lines()
                .map(line -> line.matches("#( \\S.*)?") ? line : line.startsWith("#") ? line.substring(1) : line)
                .collect(Collectors.joining("\n"));
    }
}
