package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import dev.kubeone.model.schema.YamlPath;
import java.util.List;
import java.util.Map;

/** A key with a trailing dash removes a label or annotation, so a value would be meaningless. */
final class RemovalHasNoValue implements Rule {
    @Override
    public String sentence() {
        return "A label or annotation key with a trailing `-` must have an empty value.";
    }

    @Override
    public List<String> fields() {
        return PlacedHost.fields("labels", "annotations");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            check(placed.field("labels"), placed.host().labels(), findings);
            check(placed.field("annotations"), placed.host().annotations(), findings);
        }
    }

    private static void check(String path, Map<String, String> entries, Findings findings) {
        entries.forEach((key, value) -> {
            if (key.endsWith("-") && !value.isEmpty()) {
                String place = YamlPath.written(path).key(key).text();
                findings.problem(
                        place,
                        "a key with a trailing - marks a removal and cannot have a value",
                        "Use " + key + ": \"\"");
            }
        });
    }
}
