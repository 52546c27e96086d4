package dev.kubeone.manifests.yaml;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.Entry;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.manifests.schema.YamlTree;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Parses the values of a document, which are immutable, so that aliases can share them. */
final class YamlReading {
    private final Diagnostics diagnostics;
    private final IdentityHashMap<Node, YamlValue> parsed = new IdentityHashMap<>();

    private YamlReading(Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    /** Returns the values. On error, reports to {@code diagnostics} and returns empty. */
    static Optional<YamlValue> read(String text, Diagnostics diagnostics) {
        return YamlTree.parse(text, diagnostics)
                .map(root -> new YamlReading(diagnostics).value(root, () -> YamlPath.ROOT))
                .filter(value -> diagnostics.problems().isEmpty());
    }

    private YamlValue value(Node node, Supplier<YamlPath> path) {
        YamlValue value = parsed.get(node);
        if (value == null) {
            value = parse(node, path);
            parsed.put(node, value);
        }
        return value;
    }

    private YamlValue parse(Node node, Supplier<YamlPath> path) {
        int line = node.getStartMark().getLine() + 1;
        int column = node.getStartMark().getColumn() + 1;
        if (node instanceof SequenceNode list) {
            return new YamlList(items(list, path), line, column);
        }
        if (node instanceof MappingNode mapping) {
            return new YamlMap(entries(mapping, path), line, column);
        }
        ScalarNode scalar = (ScalarNode) node;
        return new YamlScalar(scalar.getTag(), scalar.getValue(), scalar.getScalarStyle(), line, column);
    }

    private List<YamlValue> items(SequenceNode list, Supplier<YamlPath> path) {
        List<YamlValue> items = new ArrayList<>();
        for (Node item : list.getValue()) {
            int index = items.size();
            items.add(value(item, () -> path.get().item(index)));
        }
        return items;
    }

    private Map<String, YamlValue> entries(MappingNode mapping, Supplier<YamlPath> path) {
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        for (Entry entry : Entry.of(mapping, path, diagnostics)) {
            entries.put(entry.name(), value(entry.value(), () -> path.get().child(entry.name())));
        }
        return entries;
    }
}
