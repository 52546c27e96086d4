package dev.kubeone.manifests.schema;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Tracks secret values and their other uses, because a YAML alias can copy a secret into a visible field. */
final class SecretNodes {
    private final IdentityHashMap<Node, List<YamlPath>> places = new IdentityHashMap<>();
    private final IdentityHashMap<Node, YamlPath> secrets = new IdentityHashMap<>();
    private final Set<YamlPath> sealed = new HashSet<>();

    void seen(YamlPath path, Node node) {
        if (node instanceof ScalarNode) {
            places.computeIfAbsent(node, any -> new ArrayList<>(1)).add(path);
        }
    }

    void sealed(YamlPath path, Node node) {
        secrets.putIfAbsent(node, path);
        sealed.add(path);
    }

    /** Reports every field that exposes a secret from another field. */
    void reportExposed(Diagnostics diagnostics) {
        secrets.forEach((node, secret) -> places.getOrDefault(node, List.of()).stream()
                .filter(place -> !sealed.contains(place))
                .forEach(place -> diagnostics.problem(
                        place.text(),
                        "is an alias of the secret at " + secret.text() + ", which this field would expose",
                        "Use a separate value instead of the alias")));
    }
}
