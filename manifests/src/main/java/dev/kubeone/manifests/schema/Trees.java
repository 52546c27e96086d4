package dev.kubeone.manifests.schema;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Queries YAML trees and creates modified copies. Trees are never mutated, because aliases share nodes. */
public final class Trees {
    private Trees() {}

    public static ScalarNode scalar(Tag tag, String value, Mark mark) {
        return new ScalarNode(tag, value, mark, mark, ScalarStyle.PLAIN);
    }

    public static ScalarNode text(String value, Mark mark) {
        return scalar(Tag.STR, value, mark);
    }

    public static SequenceNode list(List<Node> items, Mark mark) {
        return new SequenceNode(Tag.SEQ, true, items, mark, mark, FlowStyle.BLOCK);
    }

    public static MappingNode mapping(List<NodeTuple> tuples, Mark mark) {
        return new MappingNode(Tag.MAP, true, tuples, mark, mark, FlowStyle.BLOCK);
    }

    /** Returns the entries of a mapping, including those merged with {@code <<}. Empty for other nodes. */
    public static Collection<Entry> entries(Node node) {
        return node instanceof MappingNode mapping ? Entry.of(mapping, YamlPath.ROOT, new Diagnostics()) : List.of();
    }

    private static Optional<Entry> entry(Node node, String key) {
        return entries(node).stream().filter(entry -> entry.name().equals(key)).findFirst();
    }

    /** Returns the value of a key, or empty if it is absent or null. */
    public static Optional<Node> get(Node node, String key) {
        return entry(node, key).map(Entry::value).filter(value -> !Scalars.isNull(value));
    }

    /** Returns the key node, regardless of its value. */
    public static Optional<Node> key(Node node, String key) {
        return entry(node, key).map(Entry::key);
    }

    public static Optional<Node> get(Node node, List<String> path) {
        Optional<Node> at = Optional.of(node);
        for (String key : path) {
            at = at.flatMap(parent -> get(parent, key));
        }
        return at;
    }

    /** Returns a copy with the value set at {@code path}, creating parent mappings as needed. */
    public static Node put(Node node, List<String> path, Node value) {
        if (path.isEmpty()) {
            return value;
        }
        if (!(node instanceof MappingNode mapping)) {
            // The node is not a mapping. The reader reports this later.
            return node;
        }
        Node child = get(mapping, path.get(0)).orElseGet(() -> mapping(List.of(), value.getStartMark()));
        return with(mapping, path.get(0), put(child, path.subList(1, path.size()), value));
    }

    private static MappingNode with(MappingNode mapping, String key, Node value) {
        List<NodeTuple> tuples = new ArrayList<>();
        boolean found = false;
        for (NodeTuple tuple : mapping.getValue()) {
            boolean replace = !found && isKey(tuple, key);
            tuples.add(replace ? new NodeTuple(tuple.getKeyNode(), value) : tuple);
            found |= replace;
        }
        if (!found) {
            tuples.add(new NodeTuple(text(key, value.getStartMark()), value));
        }
        return copy(mapping, tuples);
    }

    /** Returns a copy of a mapping without a key, whether explicit or merged. */
    public static Node without(Node node, String key) {
        return node instanceof MappingNode mapping
                ? copy(
                        mapping,
                        mapping.getValue().stream()
                                .filter(tuple -> !isKey(tuple, key))
                                .map(tuple -> Entry.isMerge(tuple) ? merging(tuple, key) : tuple)
                                .toList())
                : node;
    }

    private static NodeTuple merging(NodeTuple merge, String without) {
        UnaryOperator<Node> source = node -> without(node, without);
        Node sources = merge.getValueNode();
        return new NodeTuple(
                merge.getKeyNode(),
                sources instanceof SequenceNode
                        ? list(items(sources).stream().map(source).toList(), sources.getStartMark())
                        : source.apply(sources));
    }

    private static MappingNode copy(MappingNode mapping, List<NodeTuple> tuples) {
        return new MappingNode(
                mapping.getTag(), true, tuples, mapping.getStartMark(), mapping.getEndMark(), mapping.getFlowStyle());
    }

    public static List<Node> items(Node node) {
        return node instanceof SequenceNode list ? list.getValue() : List.of();
    }

    /** Returns the keys of a mapping, excluding merged keys. */
    public static List<ScalarNode> keys(Node node) {
        return node instanceof MappingNode mapping
                ? mapping.getValue().stream()
                        .filter(tuple -> !Entry.isMerge(tuple))
                        .map(NodeTuple::getKeyNode)
                        .filter(ScalarNode.class::isInstance)
                        .map(ScalarNode.class::cast)
                        .toList()
                : List.of();
    }

    /** Returns the keys of a mapping, including merged keys. */
    public static Set<String> allKeys(Node node) {
        return entries(node).stream().map(Entry::name).collect(Collectors.toSet());
    }

    /** Returns the text of a scalar, or "" for other nodes. */
    public static String textOf(Node node) {
        return node instanceof ScalarNode scalar && !Scalars.isNull(node) ? scalar.getValue() : "";
    }

    /** Returns whether this is a zero value, which Terraform uses for unset attributes. */
    public static boolean isZero(Node node) {
        if (node instanceof MappingNode mapping) {
            return mapping.getValue().isEmpty();
        }
        if (node instanceof SequenceNode list) {
            return list.getValue().isEmpty();
        }
        boolean number = Tag.INT.equals(node.getTag()) || Tag.FLOAT.equals(node.getTag());
        String text = textOf(node);
        return text.isEmpty() || (number && text.matches("-?0+(\\.0*)?"));
    }

    private static boolean isKey(NodeTuple tuple, String key) {
        return !Entry.isMerge(tuple)
                && tuple.getKeyNode() instanceof ScalarNode scalar
                && scalar.getValue().equals(key);
    }
}
