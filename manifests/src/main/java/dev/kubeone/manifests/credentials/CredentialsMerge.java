package dev.kubeone.manifests.credentials;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.Origin;
import dev.kubeone.manifests.schema.Trees;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.manifests.schema.YamlTree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Merges {@code cloudConfig}, {@code csiConfig} and the registry credentials in {@code registriesAuth} from a
 * credentials file into the manifest tree. Setting a value in both files is an error.
 */
public final class CredentialsMerge {
    /** The keys of a credentials file that are not variables. */
    static final List<String> NAMES = List.of("cloudConfig", "csiConfig", "registriesAuth");

    private static final List<String> REGISTRIES = List.of("containerRuntime", "containerd", "registries");
    private static final String AUTH = "registriesAuth";
    private static final String KIND = "ContainerRuntimeContainerd";
    private static final String BOTH = "is also set in the credentials file";

    private CredentialsMerge() {}

    /** Returns the merged manifest tree and reports errors to {@code diagnostics}. */
    public static Node merged(Node manifest, Map<String, String> credentials, Diagnostics diagnostics) {
        Node root = manifest;
        for (String name : List.of("cloudConfig", "csiConfig")) {
            String value = credentials.getOrDefault(name, "");
            root = value.isEmpty()
                    ? root
                    : put(root, List.of("cloudProvider", name), Trees.text(value, mark(name)), diagnostics);
        }
        String registries = credentials.getOrDefault(AUTH, "");
        return registries.isEmpty() ? root : registries(root, registries, diagnostics);
    }

    private static Node registries(Node manifest, String text, Diagnostics diagnostics) {
        // Do not use the parser's message, which can quote secret values.
        Optional<Node> document = YamlTree.parse(text, new Diagnostics());
        boolean right = document.flatMap(node -> Trees.get(node, "kind"))
                .map(Trees::textOf)
                .filter(KIND::equals)
                .isPresent();
        if (!right) {
            String hint = "Start the document with apiVersion: kubeone.k8c.io/v1beta2 and kind: " + KIND;
            diagnostics.problem(mark(AUTH), "is not a YAML document of kind " + KIND, hint);
            return manifest;
        }
        Optional<Node> registries = Trees.get(document.get(), "registries");
        Node root = manifest;
        for (ScalarNode key : registries.map(Trees::keys).orElse(List.of())) {
            String place = AUTH + ".registries." + key.getValue() + ".auth";
            Optional<Node> auth = Trees.get(registries.get(), List.of(key.getValue(), "auth"));
            if (auth.isEmpty()) {
                diagnostics.problem(mark(place), "is missing", "");
            } else {
                List<String> path = Stream.concat(REGISTRIES.stream(), Stream.of(key.getValue(), "auth"))
                        .toList();
                root = put(root, path, marked(auth.get(), place), diagnostics);
            }
        }
        return root;
    }

    private static Node put(Node root, List<String> path, Node value, Diagnostics diagnostics) {
        Optional<Node> own = Trees.get(root, path).filter(node -> !Trees.isZero(node));
        if (own.isEmpty()) {
            return Trees.put(root, path, value);
        }
        diagnostics.problem(YamlPath.of(path), own.get(), BOTH, "Remove one of the entries");
        return root;
    }

    private static Node marked(Node node, String place) {
        if (node instanceof MappingNode mapping) {
            List<NodeTuple> tuples = mapping.getValue().stream()
                    .map(tuple -> tuple(tuple, place))
                    .toList();
            return Trees.mapping(tuples, mark(place));
        }
        return node instanceof SequenceNode
                ? Trees.list(List.of(), mark(place))
                : Trees.scalar(node.getTag(), Trees.textOf(node), mark(place));
    }

    private static NodeTuple tuple(NodeTuple tuple, String place) {
        String key = Trees.textOf(tuple.getKeyNode());
        return new NodeTuple(Trees.text(key, mark(place + "." + key)), marked(tuple.getValueNode(), place + "." + key));
    }

    private static Mark mark(String place) {
        return Origin.mark("credentials file " + place, true, 0, 0);
    }
}
