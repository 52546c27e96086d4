package dev.kubeone.manifests.credentials;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.DisplayValue;
import dev.kubeone.manifests.schema.Scalars;
import dev.kubeone.manifests.schema.Suggestions;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.manifests.schema.YamlTree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Parses a credentials file: a flat YAML mapping of names to strings, or shell assignments. Error messages never include values. */
public final class CredentialsFile {
    /** Addon parameters keyed by addon name, as a YAML string. */
    public static final String ADDON_PARAMETERS = "addonParams";

    /** Additional values for addon templates, as a YAML string. */
    public static final String CUSTOM = "customSecrets";

    /** A value that a shell would expand or unescape does not match. */
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?:export +)?([A-Za-z_]\\w*)=(?:'([^']*)'|\"([^\"$`\\\\]*)\"|([\\w./:=@%+,-]*))(?:\\s+#.*)?");

    private CredentialsFile() {}

    /** Returns the values by name, or empty after reporting errors to {@code diagnostics}. */
    public static Optional<Map<String, String>> read(String text, Diagnostics diagnostics) {
        return assignments(text).or(() -> yaml(text, diagnostics));
    }

    /** As in a shell, the last assignment of a name counts. */
    private static Optional<Map<String, String>> assignments(String text) {
        var lines = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(ASSIGNMENT::matcher)
                .toList();
        if (!lines.stream().allMatch(Matcher::matches)) {
            return Optional.empty();
        }
        Map<String, String> values = new TreeMap<>();
        lines.forEach(line -> values.put(
                line.group(1),
                Stream.of(2, 3, 4)
                        .flatMap(group -> Stream.ofNullable(line.group(group)))
                        .collect(Collectors.joining())));
        return Optional.of(values);
    }

    private static Optional<Map<String, String>> yaml(String text, Diagnostics diagnostics) {
        Diagnostics parsing = new Diagnostics();
        Optional<Node> root = YamlTree.parse(text, parsing);
        if (root.map(Scalars::isNull)
                .orElseGet(() -> parsing.problems().get(0).message().equals(YamlTree.EMPTY))) {
            return Optional.of(Map.of());
        }
        // Do not use the parser's message, which can quote secret values.
        parsing.problems()
                .forEach(problem -> diagnostics.problem("", "has invalid YAML at line " + problem.line(), ""));
        return root.flatMap(node -> values(node, diagnostics));
    }

    /** Like {@link #read}, for a two-level mapping such as {@link #ADDON_PARAMETERS}. */
    public static Optional<Map<String, Map<String, String>>> readNested(String text, Diagnostics diagnostics) {
        Optional<Node> root = YamlTree.parse(text, new Diagnostics());
        if (root.isEmpty() || !(root.get() instanceof MappingNode mapping)) {
            diagnostics.problem("", "is not a YAML mapping of names to mappings", "");
            return Optional.empty();
        }
        Map<String, Map<String, String>> nested = new TreeMap<>();
        for (NodeTuple tuple : mapping.getValue()) {
            Optional<Map<String, String>> below = values(tuple.getValueNode(), diagnostics);
            if (below.isEmpty() || !(tuple.getKeyNode() instanceof ScalarNode key)) {
                return Optional.empty();
            }
            nested.put(key.getValue(), below.get());
        }
        return Optional.of(nested);
    }

    private static Optional<Map<String, String>> values(Node root, Diagnostics diagnostics) {
        if (!(root instanceof MappingNode mapping)) {
            diagnostics.problem(YamlPath.ROOT, root, "expected a mapping of names to strings", "");
            return Optional.empty();
        }
        Map<String, String> values = new TreeMap<>();
        boolean good = true;
        for (NodeTuple tuple : mapping.getValue()) {
            good &= value(tuple, values, diagnostics);
        }
        return good ? Optional.of(values) : Optional.empty();
    }

    private static boolean value(NodeTuple tuple, Map<String, String> values, Diagnostics diagnostics) {
        if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
            diagnostics.problem(YamlPath.ROOT, tuple.getKeyNode(), "expected a string key", "");
            return false;
        }
        YamlPath path = YamlPath.ROOT.child(key.getValue());
        if (!(tuple.getValueNode() instanceof ScalarNode value)) {
            String hint = "Write a nested configuration as a block string that starts with " + key.getValue() + ": |";
            diagnostics.problem(path, tuple.getValueNode(), "expected a string", hint);
            return false;
        }
        String text = Scalars.isNull(value) ? "" : value.getValue();
        if (values.putIfAbsent(key.getValue(), text) != null) {
            diagnostics.problem(path, key, "is a duplicate key", "Remove one of the entries");
            return false;
        }
        return true;
    }

    /** Returns a warning for each unused key. Warnings never include values. */
    public static List<String> unused(Set<String> names) {
        if (names.isEmpty()) {
            return List.of();
        }
        Set<String> known = CredentialCatalog.bundled().names();
        known.add(ADDON_PARAMETERS);
        known.add(CUSTOM);
        return names.stream()
                .filter(name -> !known.contains(name))
                .sorted()
                .map(name -> DisplayValue.quoted(name) + " is not used" + why(name, known))
                .toList();
    }

    private static String why(String name, Set<String> known) {
        if (name.equals("AWS_PROFILE")) {
            return ": it can only be set in the environment";
        }
        return Suggestions.to(name, known)
                .map(near -> ". " + Suggestions.didYouMean(near))
                .orElse("");
    }
}
