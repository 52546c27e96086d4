package dev.kubeone.activities.kubernetes.kubeadm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.activities.kubernetes.objects.FieldOwners;
import dev.kubeone.model.json.Json;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Extracts the fields that other managers set on a kubeadm object, according to managedFields. The result is a partial
 * object that can be reapplied after kubeadm has replaced the original.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/">Server-Side Apply</a>
 */
final class UnmanagedFields {

    /** KubeOne's fields are reapplied by separate steps. */
    private static final Set<String> NOT_OTHERS = Set.of("kubeadm", "kube-controller-manager", ApiNames.MANAGER);

    /** The prefix of kubectl annotations that record a single change, such as a restart. */
    private static final String NOTES = "kubectl.kubernetes.io/";

    private UnmanagedFields() {}

    /** @param tree the object as a JSON tree */
    static Optional<JsonNode> of(HasMetadata object, JsonNode tree) {
        var entries = object.getMetadata().getManagedFields().stream()
                .filter(entry ->
                        entry.getSubresource() == null || entry.getSubresource().isEmpty())
                .toList();
        var kubeadm = sets(entries.stream()
                .filter(entry -> entry.getManager().equals("kubeadm"))
                .toList());
        var ofOthers = Json.MAPPER.createObjectNode();
        sets(entries.stream()
                        .filter(entry -> !NOT_OTHERS.contains(entry.getManager()))
                        .toList())
                .forEach(set -> unite(ofOthers, set));
        if (ofOthers.isEmpty() || !(below(ofOthers, tree, kubeadm).orElse(null) instanceof ObjectNode found)) {
            return Optional.empty();
        }
        found.set("apiVersion", tree.get("apiVersion"));
        found.set("kind", tree.get("kind"));
        var metadata = found.withObject("/metadata");
        metadata.set("name", tree.at("/metadata/name"));
        metadata.set("namespace", tree.at("/metadata/namespace"));
        return Optional.of(found);
    }

    private static List<JsonNode> sets(List<ManagedFieldsEntry> entries) {
        return entries.stream()
                .filter(entry -> entry.getFieldsV1() != null)
                .map(entry -> Json.MAPPER.<JsonNode>valueToTree(entry.getFieldsV1()))
                .toList();
    }

    /** Returns the part of a value that is in the field set and in none of kubeadm's field sets for the same path. */
    private static Optional<JsonNode> below(JsonNode set, JsonNode value, List<JsonNode> theirs) {
        var names = set.properties().stream()
                .filter(each -> !each.getKey().equals("."))
                .toList();
        if (value.isMissingNode()) {
            return Optional.empty();
        }
        if (names.isEmpty()) {
            return theirs.isEmpty() ? Optional.of(value) : Optional.empty();
        }
        return value.isArray() ? elements(names, value, theirs) : fields(names, value, theirs);
    }

    private static Optional<JsonNode> fields(
            List<Map.Entry<String, JsonNode>> names, JsonNode value, List<JsonNode> theirs) {
        var found = Json.MAPPER.createObjectNode();
        for (var each : names) {
            var name = each.getKey().substring(2);
            // An upgrade sets new images for kubeadm's containers.
            if (!(name.equals("image") && !theirs.isEmpty()) && !name.startsWith(NOTES)) {
                below(each.getValue(), value.path(name), in(theirs, each.getKey()))
                        .ifPresent(field -> found.set(name, field));
            }
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(found);
    }

    /** Elements that are objects retain their key fields. */
    private static Optional<JsonNode> elements(
            List<Map.Entry<String, JsonNode>> keys, JsonNode value, List<JsonNode> theirs) {
        var found = Json.MAPPER.createArrayNode();
        for (var each : keys) {
            for (var element : value) {
                if (FieldOwners.isFor(each.getKey(), element)) {
                    below(each.getValue(), element, in(theirs, each.getKey())).ifPresent(part -> {
                        if (part instanceof ObjectNode object) {
                            object.setAll((ObjectNode) key(each.getKey()));
                        }
                        found.add(part);
                    });
                }
            }
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(found);
    }

    private static List<JsonNode> in(List<JsonNode> sets, String key) {
        return sets.stream()
                .filter(set -> set.has(key))
                .map(set -> set.get(key))
                .toList();
    }

    private static JsonNode key(String of) {
        try {
            return Json.MAPPER.readTree(of.substring(2));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("invalid key in managedFields", e);
        }
    }

    /** Several managers may own the same field, or fields of the same container. */
    private static void unite(ObjectNode into, JsonNode set) {
        set.properties().forEach(field -> unite(into.withObjectProperty(field.getKey()), field.getValue()));
    }
}
