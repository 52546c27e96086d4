package dev.kubeone.activities.kubernetes.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.model.json.Json;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares the desired fields with the last applied ones, as recorded in managedFields. If the fields and values match,
 * another apply would change nothing and no dry run is needed.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/">Server-Side Apply</a>
 */
final class AppliedFields {

    private AppliedFields() {}

    /**
     * Returns whether an apply would change nothing. Also returns false if this cannot be determined locally, for
     * example for values that the server normalizes, such as 0.1 to 100m.
     *
     * @param there the live object
     * @param is the live object as a tree, without status
     * @param wanted the desired object as a tree, without status
     */
    static boolean same(HasMetadata there, JsonNode is, JsonNode wanted) {
        return there.getMetadata().getManagedFields().stream()
                .filter(AppliedFields::ours)
                .filter(entry ->
                        entry.getApiVersion().equals(wanted.path("apiVersion").asText()))
                .findFirst()
                .filter(entry -> identified(Json.MAPPER.valueToTree(entry.getFieldsV1()), is, wanted))
                .isPresent();
    }

    private static boolean ours(ManagedFieldsEntry entry) {
        return ApiNames.MANAGER.equals(entry.getManager())
                && "Apply".equals(entry.getOperation())
                && (entry.getSubresource() == null || entry.getSubresource().isEmpty());
    }

    /** Ignores the identifying fields, which belong to no field manager. */
    private static boolean identified(JsonNode set, JsonNode is, JsonNode wanted) {
        var fields = wanted.<ObjectNode>deepCopy();
        fields.remove("apiVersion");
        fields.remove("kind");
        if (fields.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove("name");
            metadata.remove("namespace");
            if (metadata.isEmpty()) {
                fields.remove("metadata");
            }
        }
        return same(set, is, fields);
    }

    private static boolean same(JsonNode set, JsonNode is, JsonNode wanted) {
        var below = set.properties().stream()
                .filter(each -> !each.getKey().equals("."))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        if (below.isEmpty()) {
            return wanted.equals(is);
        }
        if (below.size() != wanted.size()) {
            return false;
        }
        if (wanted.isObject()) {
            return wanted.properties().stream().allMatch(field -> {
                var fieldSet = below.get("f:" + field.getKey());
                return fieldSet != null && same(fieldSet, is.path(field.getKey()), field.getValue());
            });
        }
        // If other managers added elements or the order differs, fall back to a dry run.
        return is.size() == wanted.size()
                && IntStream.range(0, wanted.size())
                        .allMatch(n -> element(below, wanted.get(n))
                                .filter(elementSet -> same(elementSet, is.get(n), wanted.get(n)))
                                .isPresent());
    }

    private static Optional<JsonNode> element(Map<String, JsonNode> sets, JsonNode element) {
        return sets.entrySet().stream()
                .filter(each -> FieldOwners.isFor(each.getKey(), element))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
