package dev.kubeone.manifests.schema;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.yaml.snakeyaml.nodes.Node;

/** Distinguishes KubeOne fields that are not supported yet from unknown fields. */
final class UnknownFields {

    /** Correct paths for top-level fields of older versions and for fields often misplaced at the top level. */
    private static final Map<String, String> MOVED = Map.of(
            "hosts", "controlPlane.hosts",
            "workers", "staticWorkers.hosts",
            "podSubnet", "clusterNetwork.podSubnet",
            "serviceSubnet", "clusterNetwork.serviceSubnet",
            "kubernetes", "versions.kubernetes",
            "cni", "clusterNetwork.cni",
            "metricsServer", "features.metricsServer");

    private UnknownFields() {}

    /** @param known the names of the fields that the shape defines */
    static void found(YamlPath path, String name, Node key, List<String> known, Diagnostics diagnostics) {
        if (UpstreamFields.ignored(path.pattern())) {
            diagnostics.warning(path, key, "is ignored (KubeOne also ignores it)");
        } else if (UpstreamFields.has(path.pattern())) {
            diagnostics.problem(path, key, "is a KubeOne field that is not supported yet", "Remove the field");
        } else {
            diagnostics.problem(path, key, "is not a known field", hint(path, name, known));
        }
    }

    /** Matches no-break, typographic and zero-width spaces, which editors and web pages insert. */
    private static boolean looksLikeNothing(int character) {
        return (character != ' ' && Character.isSpaceChar(character))
                || Character.getType(character) == Character.FORMAT;
    }

    private static String hint(YamlPath path, String name, List<String> known) {
        var odd = name.codePoints().filter(UnknownFields::looksLikeNothing).findFirst();
        if (odd.isPresent()) {
            return String.format(
                    Locale.ROOT,
                    "The name contains U+%04X, which YAML does not treat as whitespace. Replace it with a regular space",
                    odd.getAsInt());
        }
        return Suggestions.to(name, known)
                .map(Suggestions::didYouMean)
                .orElseGet(() -> path.text().equals(name) && MOVED.containsKey(name)
                        ? Suggestions.didYouMean(MOVED.get(name))
                        : "");
    }
}
