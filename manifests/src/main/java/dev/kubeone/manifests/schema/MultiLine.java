package dev.kubeone.manifests.schema;

import dev.kubeone.model.fields.TextCheck;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** A validated multiline string. A blank string counts as absent. Messages omit the value because of its length. */
public record MultiLine(TextCheck check) implements Type<String> {
    @Override
    public String read(Node node, YamlPath path, Diagnostics diagnostics) {
        if (!(node instanceof ScalarNode scalar) || Scalars.isNull(node)) {
            diagnostics.problem(path, node, "expected " + expects() + ", got " + Scalars.found(node), check.hint());
            return empty();
        }
        String value = scalar.getValue();
        if (value.isBlank()) {
            return empty();
        }
        if (!check.holds(value)) {
            diagnostics.problem(path, node, "expected " + expects() + ", got a different value", check.hint());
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
