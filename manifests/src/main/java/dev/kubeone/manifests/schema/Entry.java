package dev.kubeone.manifests.schema;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** A key of a mapping with its value. */
public record Entry(String name, Node key, Node value) {

    /**
     * Returns the entries of a mapping, followed by those merged with {@code <<}. Explicit keys take precedence.
     * Duplicate and non-string keys are reported to {@code diagnostics}.
     */
    static Collection<Entry> of(MappingNode mapping, YamlPath path, Diagnostics diagnostics) {
        return of(mapping, () -> path, diagnostics);
    }

    /** Computes the path only if a problem is reported, because a document can have many mappings. */
    public static Collection<Entry> of(MappingNode mapping, Supplier<YamlPath> path, Diagnostics diagnostics) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        for (NodeTuple tuple : mapping.getValue()) {
            own(tuple, path, diagnostics, entries);
        }
        for (NodeTuple tuple : mapping.getValue()) {
            if (isMerge(tuple)) {
                merge(tuple.getValueNode(), path, diagnostics, entries);
            }
        }
        return entries.values();
    }

    private static void own(
            NodeTuple tuple, Supplier<YamlPath> path, Diagnostics diagnostics, Map<String, Entry> entries) {
        if (isMerge(tuple)) {
            return;
        }
        if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
            diagnostics.problem(
                    path.get(),
                    tuple.getKeyNode(),
                    "expected a string key, got " + Scalars.found(tuple.getKeyNode()),
                    "");
            return;
        }
        Entry entry = new Entry(key.getValue(), key, tuple.getValueNode());
        Entry first = entries.putIfAbsent(entry.name(), entry);
        if (first != null) {
            int line = first.key().getStartMark().getLine() + 1;
            diagnostics.problem(
                    path.get().child(entry.name()),
                    key,
                    "is a duplicate key, first defined on line " + line,
                    "Remove one of them");
        }
    }

    private static void merge(
            Node merged, Supplier<YamlPath> path, Diagnostics diagnostics, Map<String, Entry> entries) {
        List<Node> sources = merged instanceof SequenceNode list ? list.getValue() : List.of(merged);
        for (Node source : sources) {
            if (source instanceof MappingNode mapping) {
                of(mapping, path, new Diagnostics()).forEach(entry -> entries.putIfAbsent(entry.name(), entry));
            } else {
                diagnostics.problem(
                        path.get(), source, "expected a mapping to merge, got " + Scalars.found(source), "");
            }
        }
    }

    static boolean isMerge(NodeTuple tuple) {
        return Tag.MERGE.equals(tuple.getKeyNode().getTag());
    }
}
