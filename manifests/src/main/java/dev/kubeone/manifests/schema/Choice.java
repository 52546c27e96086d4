package dev.kubeone.manifests.schema;

import java.util.List;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** One of a fixed set of strings. An empty string counts as absent. */
public record Choice(List<String> words) implements Type<String> {
    public Choice {
        words = List.copyOf(words);
    }

    @Override
    public String read(Node node, YamlPath path, Diagnostics diagnostics) {
        String word = node instanceof ScalarNode scalar ? scalar.getValue() : "?";
        if (word.isEmpty() || words.contains(word)) {
            return word;
        }
        String hint = Suggestions.to(word, words).map(Suggestions::didYouMean).orElse("");
        diagnostics.problem(path, node, "expected " + expects() + ", got " + Scalars.found(node), hint);
        return empty();
    }

    @Override
    public String empty() {
        return "";
    }

    @Override
    public String label() {
        return String.join(", ", words);
    }

    @Override
    public String expects() {
        return "one of " + label();
    }
}
