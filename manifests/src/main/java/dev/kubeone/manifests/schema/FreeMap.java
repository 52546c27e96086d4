package dev.kubeone.manifests.schema;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.objects.PlainScalars;
import dev.kubeone.model.secret.SecretHeuristics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * A schemaless mapping. Values that look like secrets, based on their key or content, are replaced by references.
 *
 * @param helm whether to read it as Helm does: a null removes a default, and {@code 0644} is a number
 */
public record FreeMap(boolean helm) implements Type<Map<String, Object>> {
    private static final SecretText SECRET = new SecretText(true);
    private static final Resolver RESOLVER = new Resolver();

    @Override
    public Map<String, Object> read(Node node, YamlPath path, Diagnostics diagnostics) {
        if (!(node instanceof MappingNode mapping)) {
            diagnostics.problem(path, node, "expected a mapping, got " + Scalars.kind(node), "");
            return empty();
        }
        return map(mapping, path, diagnostics);
    }

    private Map<String, Object> map(MappingNode mapping, YamlPath path, Diagnostics diagnostics) {
        Map<String, Object> map = new TreeMap<>();
        for (Entry entry : Entry.of(mapping, path, diagnostics)) {
            YamlPath place = path.key(entry.name());
            diagnostics.seen(place, entry.value());
            if (helm || !Scalars.isNull(entry.value())) {
                map.put(entry.name(), value(entry.value(), SecretHeuristics.inKey(entry.name()), place, diagnostics));
            }
            if (diagnostics.full()) {
                break;
            }
        }
        return map;
    }

    /** A mapping in place of a secret string is a provider-specific reference. */
    private @Nullable Object value(Node node, boolean secret, YamlPath path, Diagnostics diagnostics) {
        if (node instanceof MappingNode mapping) {
            return map(mapping, path, diagnostics);
        }
        if (node instanceof SequenceNode sequence) {
            return list(sequence, secret, path, diagnostics);
        }
        ScalarNode scalar = (ScalarNode) node;
        if (secret && mayHide(scalar)) {
            return SECRET.read(scalar, path, diagnostics);
        }
        if (SecretHeuristics.inText(scalar.getValue())) {
            return SECRET.literal(scalar, path, diagnostics);
        }
        return helm ? asInHelm(scalar) : Scalars.value(scalar);
    }

    /** Integers have the smallest type that fits, as they do after a round trip through JSON. */
    private static @Nullable Object asInHelm(ScalarNode scalar) {
        Object value = Scalars.value(scalar);
        if (!(value instanceof String text) || !scalar.isPlain() || isTaggedAsString(scalar)) {
            return value;
        }
        JsonNode plain = PlainScalars.of(text);
        if (plain.isNumber()) {
            return plain.isLong() && plain.canConvertToInt() ? (Object) plain.intValue() : plain.numberValue();
        }
        return plain.isBoolean() ? (Object) plain.booleanValue() : text;
    }

    private static boolean isTaggedAsString(ScalarNode scalar) {
        return Tag.STR.equals(scalar.getTag())
                && !Tag.STR.equals(RESOLVER.resolve(NodeId.scalar, scalar.getValue(), true));
    }

    /** A value such as {@code automountServiceAccountToken: true} is not a secret. */
    private static boolean mayHide(ScalarNode scalar) {
        return !Scalars.isNull(scalar) && !Tag.BOOL.equals(scalar.getTag());
    }

    private List<Object> list(SequenceNode sequence, boolean secret, YamlPath path, Diagnostics diagnostics) {
        List<Object> items = new ArrayList<>();
        for (Node item : sequence.getValue()) {
            YamlPath place = path.item(items.size());
            diagnostics.seen(place, item);
            items.add(value(item, secret, place, diagnostics));
            if (diagnostics.full()) {
                break;
            }
        }
        return items;
    }

    @Override
    public Map<String, Object> empty() {
        return Map.of();
    }

    @Override
    public String label() {
        return "free-form mapping";
    }

    @Override
    public String expects() {
        return "a mapping";
    }
}
