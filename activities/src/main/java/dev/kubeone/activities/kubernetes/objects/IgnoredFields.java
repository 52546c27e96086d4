package dev.kubeone.activities.kubernetes.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Excludes the fields listed in an annotation on the live object from apply and comparison. Without the annotation, an
 * apply takes ownership of those fields.
 */
public final class IgnoredFields {
    /** Comma-separated field paths as they appear in differences, such as "spec.replicas,data.Corefile". */
    static final String ANNOTATION = "kubeone.io/leave";

    private IgnoredFields() {}

    /** @param there the live object, or null */
    static HasMetadata without(KubernetesClient client, HasMetadata wanted, HasMetadata there) {
        var annotations = there == null ? null : there.getMetadata().getAnnotations();
        var annotation = annotations == null ? "" : annotations.getOrDefault(ANNOTATION, "");
        var left = Stream.of(annotation.split(",")).map(String::strip).collect(Collectors.toSet());
        if (annotation.isBlank()) {
            return wanted;
        }
        var serialization = client.getKubernetesSerialization();
        var tree = serialization.convertValue(wanted, ObjectNode.class);
        remove(tree, "", left);
        return serialization.convertValue(tree, wanted.getClass());
    }

    private static void remove(JsonNode tree, String path, Set<String> left) {
        if (tree instanceof ObjectNode object) {
            for (var name : List.copyOf(
                    object.properties().stream().map(field -> field.getKey()).toList())) {
                var here = below(path, name);
                if (left.contains(here)) {
                    object.remove(name);
                } else {
                    remove(object.get(name), here, left);
                }
            }
        } else {
            for (var n = 0; n < tree.size(); n++) {
                remove(tree.get(n), below(path, n), left);
            }
        }
    }

    /** Returns the path of a child field or list element. */
    public static String below(String path, Object next) {
        return next instanceof Integer ? path + "[" + next + "]" : path.isEmpty() ? next.toString() : path + "." + next;
    }
}
