package dev.kubeone.manifests.generated;

import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Rewrites a YAML document into an equivalent one that uses anchors, aliases and merge keys. */
public final class SharedNodes {
    private final Map<String, Node> first = new HashMap<>();
    private final Random random;

    private SharedNodes(Random random) {
        this.random = random;
    }

    /** Moves some mapping entries into {@code <<} merges, then replaces repeated mappings and lists with aliases. */
    public static String text(String document, Random random) {
        SharedNodes nodes = new SharedNodes(random);
        return written(nodes.shared(nodes.merging(node(document))));
    }

    public static Node node(String document) {
        return new Yaml(new LoaderOptions()).compose(new StringReader(document));
    }

    public static String written(Node root) {
        StringWriter text = new StringWriter();
        new Yaml(new DumperOptions()).serialize(root, text);
        return text.toString();
    }

    private Node merging(Node node) {
        if (node instanceof SequenceNode list) {
            return list(list.getValue().stream().map(this::merging).toList());
        }
        if (!(node instanceof MappingNode mapping)) {
            return node;
        }
        List<NodeTuple> own = new ArrayList<>();
        List<NodeTuple> merged = new ArrayList<>();
        for (NodeTuple entry : mapping.getValue()) {
            NodeTuple within = new NodeTuple(entry.getKeyNode(), merging(entry.getValueNode()));
            (random.nextInt(6) == 0 ? merged : own).add(within);
        }
        if (!merged.isEmpty()) {
            own.add(0, new NodeTuple(new ScalarNode(Tag.MERGE, "<<", null, null, ScalarStyle.PLAIN), mapping(merged)));
        }
        return mapping(own);
    }

    private Node shared(Node node) {
        if (node instanceof ScalarNode) {
            return node;
        }
        String text = written(node);
        Node known = first.get(text);
        if (known == null) {
            known = node instanceof SequenceNode list
                    ? list(list.getValue().stream().map(this::shared).toList())
                    : sharedWithin((MappingNode) node);
            first.put(text, known);
        }
        return known;
    }

    private Node sharedWithin(MappingNode mapping) {
        return mapping(mapping.getValue().stream()
                .map(entry -> new NodeTuple(entry.getKeyNode(), shared(entry.getValueNode())))
                .toList());
    }

    private static Node list(List<Node> items) {
        return new SequenceNode(Tag.SEQ, true, items, null, null, FlowStyle.BLOCK);
    }

    private static Node mapping(List<NodeTuple> entries) {
        return new MappingNode(Tag.MAP, true, entries, null, null, FlowStyle.BLOCK);
    }
}
