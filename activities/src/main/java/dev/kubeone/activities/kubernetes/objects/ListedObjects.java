package dev.kubeone.activities.kubernetes.objects;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** An index of listed objects by API version, kind, namespace and name. */
public final class ListedObjects {
    static final ListedObjects NONE = new ListedObjects(List.of());

    private final Map<List<String>, HasMetadata> objects = new HashMap<>();

    public ListedObjects(Collection<HasMetadata> listed) {
        listed.forEach(object -> objects.put(key(object), object));
    }

    /** Returns the listed object with the same identity and API version. */
    Optional<HasMetadata> find(HasMetadata object) {
        return Optional.ofNullable(objects.get(key(object)));
    }

    private static List<String> key(HasMetadata object) {
        var metadata = object.getMetadata();
        return List.of(
                object.getApiVersion(),
                object.getKind(),
                Objects.requireNonNullElse(metadata.getNamespace(), ""),
                metadata.getName());
    }
}
