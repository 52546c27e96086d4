package dev.kubeone.manifests.comparing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.fields.ClusterFields;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.UpstreamFields;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChangeImpactsTest {
    @Test
    void everyFieldOfKubeOnesManifestHasAMeaning() {
        assertThat(UpstreamFields.leaves())
                .filteredOn(ChangeImpactsTest::unknown)
                .isEmpty();
    }

    @Test
    void everyFieldOfTheModelHasAMeaning() {
        assertThat(leaves(ClusterFields.SHAPE, ""))
                .filteredOn(ChangeImpactsTest::unknown)
                .isEmpty();
    }

    private static boolean unknown(String leaf) {
        return Stream.of(Change.values())
                .anyMatch(change -> ChangeImpacts.bundled()
                        .find(leaf.replaceAll("\\{}.*", ""), change)
                        .isEmpty());
    }

    private static List<String> leaves(Shape<?> shape, String path) {
        return shape.fields().stream()
                .flatMap(field -> {
                    String items = field.type() instanceof ListOf<?> ? "[]" : "";
                    String here = path + (path.isEmpty() ? "" : ".") + field.name();
                    Shape<?> inner = Shape.in(field.type());
                    return inner == null || inner.fields().isEmpty()
                            ? Stream.of(here)
                            : leaves(inner, here + items).stream();
                })
                .toList();
    }

    @Test
    void theLongestPathWinsAndThenTheChange() {
        ChangeImpacts meanings = ChangeImpacts.bundled();

        assertThat(meanings.of("clusterNetwork.nodePortRange", Change.OTHER).effect())
                .isEqualTo(Effect.RESTART);
        assertThat(meanings.of("controlPlane.hosts[]", Change.ADDED).effect()).isEqualTo(Effect.JOIN);
        assertThat(meanings.of("versions.kubernetes", Change.PATCH).effect()).isEqualTo(Effect.UPGRADE);
        assertThat(meanings.of("versions.kubernetes", Change.BACK).effect()).isEqualTo(Effect.IMPOSSIBLE);
        assertThat(meanings.of("names", Change.OTHER).path()).isEmpty();
    }
}
