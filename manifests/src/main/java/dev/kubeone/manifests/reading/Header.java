package dev.kubeone.manifests.reading;

import dev.kubeone.manifests.migration.ManifestVersion;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.DisplayValue;
import dev.kubeone.manifests.schema.Suggestions;
import dev.kubeone.manifests.schema.Trees;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * Checks that a document has the kind and version that the declarations of the fields describe. If not, no other errors are reported.
 */
final class Header {
    private static final Set<String> OLD =
            Set.of(ManifestVersion.V1ALPHA1.apiVersion(), ManifestVersion.V1BETA1.apiVersion());

    /** Top-level fields that exist only in unversioned manifests. */
    private static final Set<String> UNVERSIONED = Set.of("apiserver", "provider", "network", "machine_controller");

    private Header() {}

    /** Returns whether a document must be migrated before it is read. */
    static boolean isOld(Node root) {
        if (!(root instanceof MappingNode mapping)) {
            return false;
        }
        Optional<Node> version = Trees.get(mapping, "apiVersion");
        return version.map(value -> value instanceof ScalarNode name && OLD.contains(name.getValue()))
                .orElseGet(() -> Trees.get(mapping, "kind").isEmpty()
                        && UNVERSIONED.stream()
                                .anyMatch(key -> Trees.get(mapping, key).isPresent()));
    }

    static boolean isManifest(Node root, Diagnostics diagnostics) {
        if (!(root instanceof MappingNode mapping)) {
            diagnostics.problem(YamlPath.ROOT, root, "the file must contain a YAML mapping", "");
            return false;
        }
        boolean version = check(mapping, "apiVersion", KubeOneCluster.API_VERSION, diagnostics);
        boolean kind = check(mapping, "kind", KubeOneCluster.KIND, diagnostics);
        return version && kind;
    }

    private static boolean check(MappingNode root, String field, String expected, Diagnostics diagnostics) {
        Optional<Node> value = Trees.get(root, field);
        YamlPath path = YamlPath.ROOT.child(field);
        if (value.isEmpty()) {
            diagnostics.problem(path, root, "is missing", "Set " + field + ": " + expected);
            return false;
        }
        String found = value.get() instanceof ScalarNode scalar ? scalar.getValue() : "";
        if (!found.equals(expected)) {
            refuse(path, value.get(), found, expected, diagnostics);
        }
        return found.equals(expected);
    }

    private static void refuse(YamlPath path, Node at, String found, String expected, Diagnostics diagnostics) {
        String hint = Suggestions.to(found, List.of(expected))
                .map(Suggestions::didYouMean)
                .orElse("");
        diagnostics.problem(path, at, "expected " + expected + ", got " + DisplayValue.quoted(found), hint);
    }
}
