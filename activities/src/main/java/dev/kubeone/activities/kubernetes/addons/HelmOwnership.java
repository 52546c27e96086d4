package dev.kubeone.activities.kubernetes.addons;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.activities.kubernetes.objects.Metadata;
import dev.kubeone.model.json.Json;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The label and annotations by which Helm recognizes the objects of a release. An instance reads each release once. */
final class HelmOwnership {
    private static final String MANAGED_BY = "app.kubernetes.io/managed-by";
    private static final String HELM = "Helm";
    private static final String NAME = "meta.helm.sh/release-name";
    private static final String NAMESPACE = "meta.helm.sh/release-namespace";

    /** Selects the objects of all releases. */
    static final String SELECTOR = MANAGED_BY + "=" + HELM;

    private final KubernetesClient client;
    private final Map<String, List<Revision>> current = new HashMap<>();

    HelmOwnership(KubernetesClient client) {
        this.client = client;
    }

    /** The release that the object's annotations name, as {@code namespace/name}, or "". */
    static String owner(HasMetadata object) {
        var name = Metadata.annotation(object, NAME);
        var namespace = Metadata.annotation(object, NAMESPACE);
        return name.isEmpty() || namespace.isEmpty() ? "" : namespace + "/" + name;
    }

    /** Annotations outlive a release and are copied with manifests, so the release's own record decides. */
    boolean isInRelease(HasMetadata object) {
        var owner = owner(object);
        return !owner.isEmpty()
                && current
                        .computeIfAbsent(
                                owner, key -> ReleaseRecords.of(client, key).current())
                        .stream()
                        .anyMatch(revision -> revision.find(object).isPresent());
    }

    /** Lets Helm adopt an existing object instead of refusing to install. */
    static Metadata grant(String namespace, String name) {
        return Metadata.change()
                .withLabel(MANAGED_BY, HELM)
                .withAnnotation(NAME, name)
                .withAnnotation(NAMESPACE, namespace);
    }

    /** Adds the ownership metadata to an object that is about to be applied. */
    static void grant(ObjectNode object, String namespace, String name) {
        var metadata = object.withObjectProperty("metadata");
        metadata.withObjectProperty("labels").put(MANAGED_BY, HELM);
        metadata.withObjectProperty("annotations").put(NAME, name).put(NAMESPACE, namespace);
    }

    /** Undoes {@link #grant}, given the object as it was before. */
    static Metadata restore(HasMetadata before) {
        return Metadata.change()
                .withLabel(MANAGED_BY, orNull(Metadata.label(before, MANAGED_BY)))
                .withAnnotation(NAME, orNull(Metadata.annotation(before, NAME)))
                .withAnnotation(NAMESPACE, orNull(Metadata.annotation(before, NAMESPACE)));
    }

    private static @Nullable String orNull(String value) {
        return value.isEmpty() ? null : value;
    }

    /**
     * Removes the ownership metadata, except for fields that the addon sets itself, for example if it was rendered from
     * the chart.
     */
    static Metadata revoke(HasMetadata object) {
        var change = Metadata.change();
        if (!isApplied(object, "labels", MANAGED_BY)) {
            change.withLabel(MANAGED_BY, null);
        }
        Stream.of(NAME, NAMESPACE)
                .filter(key -> !isApplied(object, "annotations", key))
                .forEach(key -> change.withAnnotation(key, null));
        return change;
    }

    private static boolean isApplied(HasMetadata object, String part, String key) {
        return object.getMetadata().getManagedFields().stream()
                .filter(entry -> ApiNames.MANAGER.equals(entry.getManager()))
                .<JsonNode>map(entry -> Json.MAPPER.valueToTree(entry.getFieldsV1()))
                .anyMatch(fields -> fields.path("f:metadata").path("f:" + part).has("f:" + key));
    }
}
