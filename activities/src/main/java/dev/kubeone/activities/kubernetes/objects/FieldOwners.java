package dev.kubeone.activities.kubernetes.objects;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.model.json.Json;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.util.List;
import java.util.Optional;

/** Looks up the manager of a field in an object's managedFields. */
public final class FieldOwners {

    private final List<ManagedFieldsEntry> entries;
    private final JsonNode object;

    /** @param tree the object as a JSON tree */
    FieldOwners(HasMetadata object, JsonNode tree) {
        this.entries = object.getMetadata().getManagedFields();
        this.object = tree;
    }

    /**
     * Returns the manager that owns a field, unless it is KubeOne.
     *
     * @param path field names and list indexes
     */
    Optional<String> other(List<Object> path) {
        return entries.stream()
                .filter(entry ->
                        entry.getSubresource() == null || entry.getSubresource().isEmpty())
                .filter(entry -> !ApiNames.MANAGER.equals(entry.getManager()))
                .filter(entry ->
                        entry.getFieldsV1() != null && has(Json.MAPPER.valueToTree(entry.getFieldsV1()), object, path))
                .map(ManagedFieldsEntry::getManager)
                .findFirst();
    }

    /** An empty field set owns the whole subtree. */
    private static boolean has(JsonNode set, JsonNode value, List<Object> path) {
        if (path.isEmpty() || set.isEmpty()) {
            return true;
        }
        var rest = path.subList(1, path.size());
        if (path.get(0) instanceof Integer index) {
            var element = value.path(index);
            return set.properties().stream()
                    .filter(each -> isFor(each.getKey(), element))
                    .anyMatch(each -> has(each.getValue(), element, rest));
        }
        var name = path.get(0).toString();
        return set.has("f:" + name) && has(set.get("f:" + name), value.path(name), rest);
    }

    /** List elements are identified by their key fields or by their value. */
    public static boolean isFor(String key, JsonNode element) {
        try {
            var identity = key.length() < 2 ? Json.MAPPER.missingNode() : Json.MAPPER.readTree(key.substring(2));
            return key.startsWith("v:")
                    ? identity.equals(element)
                    : key.startsWith("k:")
                            && identity.properties().stream()
                                    .allMatch(each -> each.getValue().equals(element.path(each.getKey())));
        } catch (JsonProcessingException unknown) {
            return false;
        }
    }
}
