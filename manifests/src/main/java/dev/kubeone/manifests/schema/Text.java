package dev.kubeone.manifests.schema;

import dev.kubeone.model.fields.TextCheck;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** A validated string, which is a single line unless its check allows more. An empty string counts as absent. */
public record Text(TextCheck check) implements Type<String> {
    @Override
    public String read(Node node, YamlPath path, Diagnostics diagnostics) {
        if (!(node instanceof ScalarNode scalar) || Scalars.isNull(node)) {
            diagnostics.problem(path, node, "expected " + expects() + ", got " + Scalars.found(node), "");
            return empty();
        }
        String value = scalar.getValue();
        if ((check.allowsLines() ? value.replaceAll("[\n\t]", "") : value)
                .chars()
                .anyMatch(Character::isISOControl)) {
            var form = check.allowsLines() ? "a text" : "a single line";
            diagnostics.problem(path, node, "expected " + form + " without control characters", "");
            return empty();
        }
        if (!value.isEmpty() && !check.holds(value)) {
            diagnostics.problem(
                    path, node, "expected " + expects() + ", got " + DisplayValue.quoted(value), check.hint());
            return empty();
        }
        return value;
    }

    @Override
    public String empty() {
        return "";
    }

    @Override
    public String label() {
        return check.label();
    }

    @Override
    public String expects() {
        return check.expects();
    }
}
