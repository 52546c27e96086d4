package dev.kubeone.manifests.terraform;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.Scalars;
import dev.kubeone.manifests.schema.Suggestions;
import dev.kubeone.manifests.schema.Trees;
import dev.kubeone.manifests.schema.YamlPath;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** The attributes of an object in a Terraform output. Absent, null and empty attributes are equivalent. */
record Attributes(Node node, YamlPath path, Diagnostics diagnostics) {
    /**
     * Returns the attributes and reports unknown ones. If the value is not an object, reports that and returns empty.
     */
    static Optional<Attributes> of(Node node, YamlPath path, Collection<String> known, Diagnostics diagnostics) {
        if (!(node instanceof MappingNode)) {
            String hint = node instanceof SequenceNode
                    ? "Lists were used here up to Terraform 0.11. Remove the brackets"
                    : "";
            diagnostics.problem(path, node, "expected an object, got " + found(node), hint);
            return Optional.empty();
        }
        for (ScalarNode key : Trees.keys(node)) {
            if (!known.contains(key.getValue())) {
                String hint = Suggestions.to(key.getValue(), known)
                        .map(Suggestions::didYouMean)
                        .orElse("");
                diagnostics.problem(path.child(key.getValue()), key, "is not a known attribute", hint);
            }
        }
        return Optional.of(new Attributes(node, path, diagnostics));
    }

    /** Returns the attribute's value if it is set. */
    Optional<Node> get(String name) {
        return Trees.get(node, name).filter(value -> !Trees.isZero(value));
    }

    /** Returns the items of a list attribute. If the value is not a list, reports that and returns empty. */
    Optional<List<Node>> list(String name) {
        Optional<Node> value = get(name);
        if (value.isEmpty() || value.get() instanceof SequenceNode) {
            return Optional.of(value.map(Trees::items).orElse(List.of()));
        }
        diagnostics.problem(
                path.child(name),
                value.get(),
                "expected a list, got " + found(value.get()),
                "Use one entry per host: " + name + " = [\u2026]");
        return Optional.empty();
    }

    /** Describes a value in Terraform terminology. */
    static String found(Node node) {
        return node instanceof MappingNode ? "an object" : Scalars.found(node);
    }
}
