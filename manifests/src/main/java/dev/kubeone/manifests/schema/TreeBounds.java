package dev.kubeone.manifests.schema;

import dev.kubeone.catalog.limits.AliasText;
import dev.kubeone.catalog.limits.InputLimit;
import org.yaml.snakeyaml.nodes.CollectionNode;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Rejects unsupported YAML tags and trees that are too large after alias expansion. */
final class TreeBounds {
    private static final int MOST_NODES = InputLimit.MANIFEST_VALUES.most();
    private static final int DEEPEST = 100;

    /**
     * Twice the maximum number of nodes in a Kubernetes cluster:
     * https://kubernetes.io/docs/setup/best-practices/cluster-large/.
     */
    private static final int MOST_ITEMS = InputLimit.LIST.most();

    private static final String STANDARD = "tag:yaml.org,2002:";

    private final Diagnostics diagnostics;
    private final AliasText aliases;
    private int nodes;

    private TreeBounds(AliasText aliases, Diagnostics diagnostics) {
        this.aliases = aliases;
        this.diagnostics = diagnostics;
    }

    static boolean hold(Node root, String text, Diagnostics diagnostics) {
        return new TreeBounds(new AliasText(text), diagnostics).within(root, 0);
    }

    private boolean within(Node node, int depth) {
        nodes++;
        if (nodes > MOST_NODES || depth > DEEPEST) {
            diagnostics.problem(node.getStartMark(), "the document is too large after expanding YAML aliases", "");
            return false;
        }
        if (node instanceof ScalarNode scalar && !aliases.allows(scalar.getValue())) {
            diagnostics.problem(node.getStartMark(), AliasText.EXCEEDED, "Repeat the value less often");
            return false;
        }
        if (!node.getTag().getValue().startsWith(STANDARD)) {
            diagnostics.problem(
                    node.getStartMark(),
                    "the YAML tag " + DisplayValue.quoted(node.getTag().getValue()) + " is not supported",
                    "");
            return false;
        }
        return !(node instanceof CollectionNode<?>) || childrenWithin(node, depth + 1);
    }

    private boolean childrenWithin(Node node, int depth) {
        if (node instanceof SequenceNode list) {
            if (list.getValue().size() > MOST_ITEMS) {
                diagnostics.problem(
                        node.getStartMark(),
                        "a list of " + list.getValue().size() + " items exceeds the maximum length",
                        "Kubernetes supports at most 5,000 nodes");
                return false;
            }
            return list.getValue().stream().allMatch(item -> within(item, depth));
        }
        for (NodeTuple tuple : ((MappingNode) node).getValue()) {
            if (!within(tuple.getKeyNode(), depth) || !within(tuple.getValueNode(), depth)) {
                return false;
            }
        }
        return true;
    }
}
