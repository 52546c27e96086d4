package dev.kubeone.manifests.writing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.model.secret.SecretHeuristics;
import dev.kubeone.model.secret.SecretRef;

/** Masks values that are, or may be, secrets. */
final class Masks {
    static final String MASK = "(secret)";

    private Masks() {}

    /** Keeps a reference, shortens a sealed value, and masks anything else. */
    static String secret(String value) {
        return value.isEmpty() || SecretRef.parse(value).isPresent() ? value : MASK;
    }

    /** Masks values that their key or URL identifies as secrets. */
    static JsonNode unknown(JsonNode data) {
        if (data.isTextual()) {
            return TextNode.valueOf(SecretHeuristics.masked(data.textValue(), MASK));
        }
        if (data.isArray()) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            data.forEach(item -> list.add(unknown(item)));
            return list;
        }
        if (!data.isObject()) {
            return data;
        }
        ObjectNode map = JsonNodeFactory.instance.objectNode();
        data.properties().forEach(entry -> map.set(entry.getKey(), entry(entry.getKey(), entry.getValue())));
        return map;
    }

    /** Masks the value of a free-form key if necessary. */
    static JsonNode entry(String key, JsonNode value) {
        if (value.isArray() && SecretHeuristics.inKey(key)) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            value.forEach(item -> list.add(entry(key, item)));
            return list;
        }
        boolean hides = value.isTextual() || value.isNumber();
        return hides && SecretHeuristics.inKey(key) ? TextNode.valueOf(secret(value.asText())) : unknown(value);
    }
}
