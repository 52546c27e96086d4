package dev.kubeone.manifests.comparing;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.manifests.writing.ManifestWriter;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.Comparator;
import java.util.List;

/** Compares two manifests and describes the impact of each difference. */
public final class ManifestDifferences {
    private ManifestDifferences() {}

    /** Returns all differences, sorted by severity and then by path. */
    public static List<ManifestDifference> between(KubeOneCluster before, KubeOneCluster after) {
        return Mismatch.leaves(ManifestWriter.tree(before), ManifestWriter.tree(after)).stream()
                .map(ManifestDifferences::explained)
                .sorted(Comparator.comparing(ManifestDifference::effect).thenComparing(ManifestDifference::path))
                .toList();
    }

    private static ManifestDifference explained(Mismatch leaf) {
        ChangeImpact meaning = ChangeImpacts.bundled().of(leaf.pattern(), Change.of(leaf));
        return new ManifestDifference(
                meaning.effect(), leaf.path(), shown(leaf.before()), shown(leaf.after()), meaning.text());
    }

    private static String shown(JsonNode value) {
        if (value.isMissingNode()) {
            return "(nothing)";
        }
        return value.isTextual() ? value.textValue().replace("\n", "\\n") : value.toString();
    }
}
