package dev.kubeone.activities.kubernetes.objects;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads and changes labels and annotations of objects in a cluster. */
public final class Metadata {
    /** Differs from the manager that applies objects, because the next apply would otherwise remove these changes. */
    private static final String MANAGER = ApiNames.MANAGER + "-marks";

    private final ObjectNode metadata = JsonNodeFactory.instance.objectNode();

    private Metadata() {}

    /** {@code Kind/name} or {@code Kind/namespace/name}, as facts and plans identify objects. */
    public static String id(HasMetadata object) {
        return ObjectComparison.title(object).replaceFirst(" ", "/");
    }

    /** The label's value, or "". */
    public static String label(HasMetadata object, String key) {
        return value(object.getMetadata().getLabels(), key);
    }

    /** The annotation's value, or "". */
    public static String annotation(HasMetadata object, String key) {
        return value(object.getMetadata().getAnnotations(), key);
    }

    private static String value(@Nullable Map<String, String> values, String key) {
        return values == null ? "" : values.getOrDefault(key, "");
    }

    /** Starts a change that leaves all other labels and annotations as they are. */
    public static Metadata change() {
        return new Metadata();
    }

    /** @param value null removes the label */
    public Metadata withLabel(String key, @Nullable String value) {
        metadata.withObjectProperty("labels").put(key, value);
        return this;
    }

    /** @param value null removes the annotation */
    public Metadata withAnnotation(String key, @Nullable String value) {
        metadata.withObjectProperty("annotations").put(key, value);
        return this;
    }

    /** Does nothing if the object has been deleted. */
    public void applyTo(KubernetesClient client, HasMetadata object) {
        var patch = JsonNodeFactory.instance.objectNode().set("metadata", metadata);
        var context = new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager(MANAGER)
                .build();
        try {
            AnyName.resource(client, object).patch(context, patch.toString());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }
}
