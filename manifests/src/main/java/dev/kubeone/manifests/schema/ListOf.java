package dev.kubeone.manifests.schema;

import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** A list of values of one type. */
public record ListOf<T>(Type<T> item) implements Type<List<T>> {
    @Override
    public List<T> read(Node node, YamlPath path, Diagnostics diagnostics) {
        if (!(node instanceof SequenceNode sequence)) {
            diagnostics.problem(
                    path, node, "expected a list, got " + Scalars.found(node), "Start each item with \"- \"");
            return empty();
        }
        List<T> items = new ArrayList<>();
        for (Node value : sequence.getValue()) {
            YamlPath place = path.item(items.size());
            diagnostics.seen(place, value);
            items.add(item.read(value, place, diagnostics));
            if (diagnostics.full()) {
                break;
            }
        }
        return List.copyOf(items);
    }

    @Override
    public List<T> empty() {
        return List.of();
    }

    @Override
    public String label() {
        return "list of " + item.label();
    }

    @Override
    public String expects() {
        return "a list in which each item is " + item.expects();
    }
}
