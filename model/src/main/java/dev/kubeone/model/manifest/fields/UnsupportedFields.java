package dev.kubeone.model.manifest.fields;

import dev.kubeone.model.schema.Findings;
import dev.kubeone.model.schema.Suggestions;
import dev.kubeone.model.schema.UnknownFields;
import dev.kubeone.model.schema.YamlPath;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.yaml.snakeyaml.nodes.Node;

/** Tells fields that KubeOne has and we have not yet from fields that nobody has. */
final class UnsupportedFields implements UnknownFields {
    static final UnknownFields INSTANCE = new UnsupportedFields();

    /** Where root fields of old versions, or fields that look as if they were root fields, belong. */
    private static final Map<String, String> MOVED = Map.of(
            "hosts", "controlPlane.hosts",
            "workers", "staticWorkers.hosts",
            "podSubnet", "clusterNetwork.podSubnet",
            "serviceSubnet", "clusterNetwork.serviceSubnet",
            "kubernetes", "versions.kubernetes",
            "cni", "clusterNetwork.cni",
            "metricsServer", "features.metricsServer");

    private UnsupportedFields() {}

    @Override
    public void found(YamlPath path, String name, Node key, List<String> known, Findings findings) {
        if (UpstreamFields.ignored(path.pattern())) {
            findings.warning(path, key, "is ignored, as KubeOne ignores it");
        } else if (UpstreamFields.has(path.pattern())) {
            findings.problem(path, key, "is a field of KubeOne's manifest that is not supported yet", "Take it out");
        } else {
            findings.problem(path, key, "is not a field of the manifest", hint(path, name, known));
        }
    }

    /** No-break and other typographic spaces, and characters without any width: editors and web pages put them in. */
    private static boolean looksLikeNothing(int character) {
        return (character != ' ' && Character.isSpaceChar(character))
                || Character.getType(character) == Character.FORMAT;
    }

    private static String hint(YamlPath path, String name, List<String> known) {
        var odd = name.codePoints().filter(UnsupportedFields::looksLikeNothing).findFirst();
        if (odd.isPresent()) {
            return String.format(
                    Locale.ROOT,
                    "Its name has the character U+%04X, which looks like a space and is none in YAML. Type spaces instead",
                    odd.getAsInt());
        }
        return Suggestions.to(name, known)
                .map(Suggestions::didYouMean)
                .orElseGet(() -> path.text().equals(name) && MOVED.containsKey(name)
                        ? Suggestions.didYouMean(MOVED.get(name))
                        : "");
    }
}
