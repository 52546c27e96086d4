package dev.kubeone.manifests.schema;

import java.util.Locale;
import java.util.Set;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/** A boolean in any of the unquoted YAML spellings. */
public record BooleanValue() implements Type<Boolean> {
    private static final Set<String> TRUE = Set.of("true", "yes", "on");

    @Override
    public Boolean read(Node node, YamlPath path, Diagnostics diagnostics) {
        if (node instanceof ScalarNode scalar && Tag.BOOL.equals(node.getTag())) {
            return isTrue(scalar.getValue());
        }
        diagnostics.problem(path, node, "expected " + expects() + ", got " + Scalars.found(node), "");
        return empty();
    }

    /** Returns whether the spelling means true. */
    public static boolean isTrue(String word) {
        return TRUE.contains(word.toLowerCase(Locale.ROOT));
    }

    @Override
    public Boolean empty() {
        return false;
    }

    @Override
    public String label() {
        return "true or false";
    }
}
