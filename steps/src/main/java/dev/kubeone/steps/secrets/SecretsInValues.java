package dev.kubeone.steps.secrets;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.secret.SecretRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Handles free-form manifest values that contain secret references. */
public final class SecretsInValues {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private SecretsInValues() {}

    /** Serializes the values deterministically. */
    public static String json(Map<String, Object> values) {
        try {
            return JSON.writeValueAsString(values);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("could not serialize manifest values", e);
        }
    }

    /** Resolves the references in the output of {@link #json}. Other text is returned unchanged. */
    public static String opened(String text, Secrets secrets) {
        return opened(text, secrets::resolve);
    }

    /** The secrets that {@link #opened} puts into the text. */
    public static List<Secret> secrets(String text, Secrets secrets) {
        var found = new ArrayList<Secret>();
        opened(text, reference -> {
            var secret = secrets.resolve(reference);
            found.add(secret);
            return secret;
        });
        return found;
    }

    private static String opened(String text, Function<String, Secret> secrets) {
        if (!text.startsWith("{")) {
            return text;
        }
        try {
            return opened(JSON.readTree(text), secrets).toString();
        } catch (JsonProcessingException yaml) {
            return text;
        }
    }

    private static JsonNode opened(JsonNode tree, Function<String, Secret> secrets) {
        if (tree instanceof ObjectNode object) {
            object.properties().forEach(field -> field.setValue(opened(field.getValue(), secrets)));
        } else if (tree instanceof ArrayNode array) {
            for (var n = 0; n < array.size(); n++) {
                array.set(n, opened(array.get(n), secrets));
            }
        } else if (tree.isTextual() && SecretRef.parse(tree.asText()).isPresent()) {
            return TextNode.valueOf(secrets.apply(tree.asText()).reveal());
        }
        return tree;
    }
}
