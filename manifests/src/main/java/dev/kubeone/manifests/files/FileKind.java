package dev.kubeone.manifests.files;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.Trees;
import dev.kubeone.manifests.schema.YamlTree;
import dev.kubeone.model.fields.TextCheck;
import dev.kubeone.model.manifest.CustomFile;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * The required content of a file that a manifest references. A Kubernetes component does not start if it cannot parse
 * its configuration file.
 */
public enum FileKind {
    CERTIFICATES(CustomFile.LARGEST, "a PEM file with at least one certificate", TextCheck.CERTIFICATES::holds),
    AUDIT_POLICY(
            CustomFile.LARGEST,
            "an audit policy (apiVersion: audit.k8s.io/v1, kind: Policy, with rules)",
            text -> isDocument(text, "audit.k8s.io/v1", "Policy", "rules")),
    EVENT_RATE_LIMIT(
            CustomFile.LARGEST,
            "an EventRateLimit configuration (apiVersion: eventratelimit.admission.k8s.io/v1alpha1, kind:"
                    + " Configuration, with limits)",
            text -> isDocument(text, "eventratelimit.admission.k8s.io/v1alpha1", "Configuration", "limits")),
    POD_NODE_SELECTOR(
            CustomFile.LARGEST,
            "a PodNodeSelector configuration (podNodeSelectorPluginConfig with a selector string per namespace)",
            FileKind::isNodeSelectors),
    ENCRYPTION(
            CustomFile.LARGEST,
            "an encryption configuration (apiVersion: apiserver.config.k8s.io/v1, kind: "
                    + "EncryptionConfiguration, with resources)",
            text -> isDocument(text, "apiserver.config.k8s.io/v1", "EncryptionConfiguration", "resources")),
    AUTHENTICATION(
            CustomFile.LARGEST,
            "an authentication configuration (kind: AuthenticationConfiguration)",
            text -> is(root(text), "kind", "AuthenticationConfiguration")),
    PLAIN_TEXT(CustomFile.LARGEST, "UTF-8 text", text -> text.indexOf(0) < 0 && text.indexOf(0xFFFD) < 0),
    HELM_VALUES(
            InputLimit.HELM_VALUES.most(),
            "a YAML mapping",
            text -> new ValuesFile(text).problem().isEmpty());

    private final int largest;
    private final String expects;

    @SuppressWarnings("ImmutableEnumChecker") // none of them keeps anything
    private final Predicate<String> test;

    FileKind(int largest, String expects, Predicate<String> test) {
        this.largest = largest;
        this.expects = expects;
        this.test = test;
    }

    /** The maximum size in bytes. */
    public int largest() {
        return largest;
    }

    /** Describes the expected content in messages. */
    public String expects() {
        return expects;
    }

    public boolean holds(String text) {
        return test.test(text);
    }

    private static Optional<Node> root(String text) {
        return YamlTree.parse(text, new Diagnostics()).filter(MappingNode.class::isInstance);
    }

    private static boolean isDocument(String text, String version, String kind, String list) {
        Optional<Node> root = root(text);
        return is(root, "apiVersion", version)
                && is(root, "kind", kind)
                && root.flatMap(node -> Trees.get(node, list))
                        .filter(node -> node instanceof SequenceNode items
                                && !items.getValue().isEmpty())
                        .isPresent();
    }

    private static boolean is(Optional<Node> root, String field, String value) {
        return root.flatMap(node -> Trees.get(node, field))
                .map(Trees::textOf)
                .filter(value::equals)
                .isPresent();
    }

    private static boolean isNodeSelectors(String text) {
        Optional<Node> selectors = root(text).flatMap(node -> Trees.get(node, "podNodeSelectorPluginConfig"));
        List<ScalarNode> keys = selectors.map(Trees::keys).orElse(List.of());
        return !keys.isEmpty()
                && keys.stream()
                        .allMatch(key -> Trees.get(selectors.get(), key.getValue())
                                .filter(ScalarNode.class::isInstance)
                                .isPresent());
    }
}
