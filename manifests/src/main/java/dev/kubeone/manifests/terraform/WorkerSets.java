package dev.kubeone.manifests.terraform;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.Trees;
import dev.kubeone.manifests.schema.YamlPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Merges worker sets from Terraform into those in the manifest, by name. The manifest takes precedence. Terraform
 * supplies {@code replicas} and missing values in {@code cloudProviderSpec}.
 */
final class WorkerSets {
    private static final List<String> SPEC = List.of("providerSpec", "cloudProviderSpec");
    private static final List<String> KEYS = List.of("providerSpec", "sshPublicKeys");

    /** The same fields as in the manifest. The manifest reader validates their content. */
    private static final List<String> KNOWN = List.of("name", "replicas", "providerSpec");

    private final List<Node> sets;
    private final Diagnostics diagnostics;

    private WorkerSets(List<Node> sets, Diagnostics diagnostics) {
        this.sets = new ArrayList<>(sets);
        this.diagnostics = diagnostics;
    }

    /** Returns the merged sets. Sets that exist only in Terraform are appended, sorted by name. */
    static List<Node> merged(List<Node> manifest, Node terraform, YamlPath path, Diagnostics diagnostics) {
        WorkerSets merge = new WorkerSets(manifest, diagnostics);
        Trees.keys(terraform).stream()
                .sorted(Comparator.comparing(ScalarNode::getValue))
                .forEach(name -> Trees.get(terraform, name.getValue())
                        .ifPresent(value -> merge.add(name, value, path.child(name.getValue()))));
        return merge.sets;
    }

    private void add(ScalarNode name, Node value, YamlPath path) {
        if (Attributes.of(value, path, KNOWN, diagnostics).isEmpty()) {
            return;
        }
        for (int i = 0; i < sets.size(); i++) {
            Optional<Node> known = Trees.get(sets.get(i), "name");
            if (known.map(Trees::textOf).filter(name.getValue()::equals).isPresent()) {
                sets.set(i, filled(sets.get(i), value));
                return;
            }
        }
        Node named = Trees.put(value, List.of("name"), Trees.text(name.getValue(), name.getStartMark()));
        sets.add(withPlainKeys(named));
    }

    private static Node filled(Node own, Node terraform) {
        Node set = own;
        Optional<Node> replicas = Trees.get(terraform, "replicas");
        if (Trees.get(own, "replicas").isEmpty() && replicas.isPresent()) {
            set = Trees.put(set, List.of("replicas"), replicas.get());
        }
        Optional<Node> spec = Trees.get(terraform, SPEC);
        return spec.isPresent() ? Trees.put(set, SPEC, filledSpec(Trees.get(own, SPEC), spec.get())) : set;
    }

    private static Node filledSpec(Optional<Node> own, Node terraform) {
        Node filled = own.orElseGet(() -> Trees.mapping(List.of(), terraform.getStartMark()));
        if (!(terraform instanceof MappingNode given) || !(filled instanceof MappingNode)) {
            return own.orElse(terraform);
        }
        // machine-controller matches keys case-insensitively.
        Set<String> known = keys(filled);
        for (NodeTuple tuple : given.getValue()) {
            String key = Trees.textOf(tuple.getKeyNode());
            boolean absent = !known.contains(key.toLowerCase(Locale.ROOT));
            if (absent && !Trees.isZero(tuple.getValueNode())) {
                filled = Trees.put(filled, List.of(key), tuple.getValueNode());
            }
        }
        return filled;
    }

    private static Set<String> keys(Node spec) {
        return Trees.allKeys(spec).stream()
                .map(key -> key.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /** Terraform's {@code file(…)} keeps the trailing newline of a public key file. */
    private static Node withPlainKeys(Node set) {
        Optional<Node> keys = Trees.get(set, KEYS).filter(SequenceNode.class::isInstance);
        return keys.map(list -> Trees.put(
                        set,
                        KEYS,
                        Trees.list(
                                Trees.items(list).stream()
                                        .map(WorkerSets::stripped)
                                        .toList(),
                                list.getStartMark())))
                .orElse(set);
    }

    private static Node stripped(Node key) {
        return key instanceof ScalarNode scalar
                ? Trees.scalar(scalar.getTag(), scalar.getValue().strip(), scalar.getStartMark())
                : key;
    }
}
