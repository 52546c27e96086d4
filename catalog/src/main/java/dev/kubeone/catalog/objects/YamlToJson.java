package dev.kubeone.catalog.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.catalog.limits.AliasText;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Converts a YAML document to JSON as kubectl and Helm do. Entries are applied in order, so the last of duplicate keys
 * takes precedence, and a merge key overrides the keys above it.
 */
final class YamlToJson {
    /** The tag of an unquoted scalar without an explicit tag. */
    private static final Tag PLAIN = new Tag("plain");

    /** Leaves the type of unquoted scalars to {@link PlainScalars}. */
    static final Resolver RESOLVER = new Resolver() {
        @Override
        public Tag resolve(NodeId kind, String value, boolean implicit) {
            if (kind != NodeId.scalar || !implicit) {
                return super.resolve(kind, value, implicit);
            }
            return value.equals("<<") ? Tag.MERGE : PLAIN;
        }
    };

    private static final JsonNodeFactory MAKE = JsonNodeFactory.instance;
    private static final Set<Tag> TYPED = Set.of(PLAIN, Tag.NULL, Tag.BOOL, Tag.INT, Tag.FLOAT);
    private static final Pattern NOT_FINITE = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");

    private final AliasText aliases;
    private int values;

    YamlToJson(AliasText aliases) {
        this.aliases = aliases;
    }

    /** @throws YAMLException if the document is too large, too deeply nested, or not representable in JSON */
    JsonNode of(Node document) {
        return node(document, 0);
    }

    private JsonNode node(Node node, int depth) {
        JsonTree.requireWithinLimits(++values, depth);
        if (node instanceof MappingNode mapping) {
            return object(mapping, depth + 1);
        }
        if (node instanceof SequenceNode sequence) {
            var array = MAKE.arrayNode();
            sequence.getValue().forEach(item -> array.add(node(item, depth + 1)));
            return array;
        }
        if (!aliases.allows(((ScalarNode) node).getValue())) {
            throw new YAMLException(AliasText.EXCEEDED);
        }
        return scalar((ScalarNode) node);
    }

    private ObjectNode object(MappingNode mapping, int depth) {
        var object = MAKE.objectNode();
        for (var entry : mapping.getValue()) {
            if (Tag.MERGE.equals(entry.getKeyNode().getTag())) {
                merge(entry.getValueNode(), object, depth);
            } else {
                object.set(key(entry.getKeyNode(), depth), node(entry.getValueNode(), depth));
            }
        }
        return object;
    }

    /** Of several merged mappings, the first takes precedence. */
    private void merge(Node merged, ObjectNode into, int depth) {
        var all = MAKE.objectNode();
        for (var source : merged instanceof SequenceNode list ? list.getValue() : List.of(merged)) {
            if (!(node(source, depth) instanceof ObjectNode fields)) {
                throw new YAMLException("the value of a merge key must be a mapping or a list of mappings");
            }
            fields.properties().forEach(field -> all.putIfAbsent(field.getKey(), field.getValue()));
        }
        into.setAll(all);
    }

    private String key(Node node, int depth) {
        var key = node(node, depth);
        if (key.isContainerNode() || key.isNull()) {
            throw new YAMLException("a key must be a string, number or boolean");
        }
        return key.asText();
    }

    /** Unknown tags are ignored. */
    private static JsonNode scalar(ScalarNode node) {
        var text = node.getValue();
        if (Tag.BINARY.equals(node.getTag())) {
            return MAKE.textNode(new String(Base64.getMimeDecoder().decode(text), StandardCharsets.UTF_8));
        }
        if (!TYPED.contains(node.getTag())) {
            return MAKE.textNode(text);
        }
        if (NOT_FINITE.matcher(text).matches()) {
            throw new YAMLException("the value " + text + " cannot be represented in JSON");
        }
        return PlainScalars.of(text);
    }
}
