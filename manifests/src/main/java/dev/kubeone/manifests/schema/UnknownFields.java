package dev.kubeone.manifests.schema;

import java.util.List;
import org.yaml.snakeyaml.nodes.Node;

/** Reports fields that a shape does not define. */
@FunctionalInterface
public interface UnknownFields {
    /**
     * @param key the key node of the field
     * @param known the names of the fields that the shape defines
     */
    void found(YamlPath path, String name, Node key, List<String> known, Diagnostics diagnostics);
}
