package dev.kubeone.catalog.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.catalog.limits.InputLimit;
import java.math.BigInteger;
import java.util.Base64;
import java.util.Map;
import org.yaml.snakeyaml.error.YAMLException;

/** Converts plain values to JSON trees. Size and depth are limited because nested YAML aliases could exhaust memory. */
final class JsonTree {
    static final int DEEPEST = 100;
    private static final int MOST_VALUES = InputLimit.DOCUMENT_VALUES.most();

    private final JsonNodeFactory make = JsonNodeFactory.instance;
    private int values;

    /** @throws YAMLException if the value is too large, too deeply nested, or not representable in JSON */
    JsonNode of(Object value) {
        return node(value, 0);
    }

    static void requireWithinLimits(int values, int depth) {
        if (values > MOST_VALUES || depth > DEEPEST) {
            throw new YAMLException(
                    "the document expands to more than " + MOST_VALUES + " values or more than " + DEEPEST + " levels");
        }
    }

    private JsonNode node(Object value, int depth) {
        requireWithinLimits(++values, depth);
        if (value instanceof Map<?, ?> map) {
            return object(map, depth + 1);
        }
        return value instanceof Iterable<?> list ? array(list, depth + 1) : scalar(value);
    }

    private ObjectNode object(Map<?, ?> map, int depth) {
        var object = make.objectNode();
        map.forEach((key, value) -> object.set(String.valueOf(key), node(value, depth)));
        return object;
    }

    private ArrayNode array(Iterable<?> list, int depth) {
        var array = make.arrayNode();
        list.forEach(value -> array.add(node(value, depth)));
        return array;
    }

    private JsonNode scalar(Object value) {
        if (value == null) {
            return make.nullNode();
        }
        if (value instanceof Boolean yes) {
            return make.booleanNode(yes);
        }
        if (value instanceof Integer || value instanceof Long) {
            return make.numberNode(((Number) value).longValue());
        }
        if (value instanceof BigInteger large) {
            return make.numberNode(large);
        }
        if (value instanceof Double fraction && !fraction.isNaN() && !fraction.isInfinite()) {
            return make.numberNode(fraction);
        }
        return make.textNode(value instanceof byte[] bytes ? Base64.getEncoder().encodeToString(bytes) : text(value));
    }

    private static String text(Object value) {
        if (value instanceof String text) {
            return text;
        }
        throw new YAMLException("the value " + value + " cannot be represented in JSON");
    }
}
