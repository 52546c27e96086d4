package dev.kubeone.client.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.secret.LogMask;
import dev.kubeone.model.secret.SecretHeuristics;
import dev.kubeone.model.support.SupportFiles;
import java.util.List;

/** Converts a document to a file of a support bundle. */
final class BundleJson {

    private BundleJson() {}

    static SupportFiles file(String path, Object document) {
        return SupportFiles.of(path, masked(Json.MAPPER.valueToTree(document)).toPrettyString() + "\n");
    }

    private static JsonNode masked(JsonNode node) {
        if (node instanceof ObjectNode object) {
            // A step's inputs contain the user's files and scripts.
            object.remove("inputs");
            if (SecretHeuristics.inKey(object.path("path").asText().replaceFirst(".*[./ ]", ""))) {
                object.remove(List.of("is", "should"));
            }
            object.properties().forEach(field -> field.setValue(masked(field.getValue())));
        } else if (node instanceof ArrayNode array) {
            for (var n = 0; n < array.size(); n++) {
                array.set(n, masked(array.get(n)));
            }
        }
        return node.isTextual() ? TextNode.valueOf(LogMask.applied(node.textValue())) : node;
    }
}
