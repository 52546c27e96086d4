package dev.kubeone.manifests.schema;

import dev.kubeone.model.fields.TextCheck;
import dev.kubeone.model.secret.SecretHeuristics;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** A template parameter. A value that looks like a secret, based on its key or content, is replaced by a reference. */
public record Parameter() implements Type<String> {

    @Override
    public Type<String> under(String key) {
        return SecretHeuristics.inKey(key) ? new SecretText(true) : this;
    }

    @Override
    public String read(Node node, YamlPath path, Diagnostics diagnostics) {
        return node instanceof ScalarNode scalar && SecretHeuristics.inText(scalar.getValue())
                ? new SecretText(true).literal(scalar, path, diagnostics)
                : new Text(TextCheck.ANY).read(node, path, diagnostics);
    }

    @Override
    public String empty() {
        return "";
    }

    @Override
    public String label() {
        return "text";
    }

    @Override
    public String expects() {
        return TextCheck.ANY.expects();
    }
}
