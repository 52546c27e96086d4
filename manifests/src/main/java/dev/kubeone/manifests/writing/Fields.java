package dev.kubeone.manifests.writing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.MapOf;
import dev.kubeone.manifests.schema.SecretText;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.ShapeField;
import dev.kubeone.manifests.schema.Type;
import java.util.Collection;

/** Removes empty values from the data of a manifest, and may mask its secrets. */
record Fields(boolean masks) {

    JsonNode of(Type<?> type, JsonNode data) {
        if (type instanceof Shape<?> shape && data.isObject()) {
            return fields(shape, data);
        }
        if (type instanceof MapOf<?> map && data.isObject()) {
            ObjectNode result = JsonNodeFactory.instance.objectNode();
            data.properties()
                    .forEach(entry -> result.set(entry.getKey(), entry(map.value(), entry.getKey(), entry.getValue())));
            return result;
        }
        if (type instanceof ListOf<?> list && data.isArray()) {
            ArrayNode result = JsonNodeFactory.instance.arrayNode();
            data.forEach(item -> result.add(of(list.item(), item)));
            return result;
        }
        if (!masks) {
            return data;
        }
        if (type instanceof SecretText && data.isTextual()) {
            return TextNode.valueOf(Masks.secret(data.textValue()));
        }
        return Masks.unknown(data);
    }

    private JsonNode entry(Type<?> type, String key, JsonNode value) {
        return value.isContainerNode() || !masks ? of(type, value) : Masks.entry(key, value);
    }

    private JsonNode fields(Shape<?> shape, JsonNode data) {
        ObjectNode result = JsonNodeFactory.instance.objectNode();
        for (ShapeField field : shape.fields()) {
            JsonNode value = data.path(field.name());
            if (!value.isMissingNode() && !value.isNull()) {
                JsonNode written = of(field.type(), value);
                if (isSignificant(field, written)) {
                    result.set(field.name(), written);
                }
            }
        }
        return result;
    }

    /** Returns whether omitting the field would change the manifest. */
    private static boolean isSignificant(ShapeField field, JsonNode value) {
        if (value.isTextual()) {
            return !value.textValue().isEmpty();
        }
        if (value.isArray() && value.isEmpty()) {
            return field.fallback() instanceof Collection<?> fallback && !fallback.isEmpty();
        }
        return !value.isObject() || !value.isEmpty() || field.nullable() || field.fallback() != null;
    }
}
