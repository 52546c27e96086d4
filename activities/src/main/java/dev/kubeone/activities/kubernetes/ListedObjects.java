package dev.kubeone.activities.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Objects of a cluster that lists gave, by what tells them from others. */
final class ListedObjects {
    static final ListedObjects NONE = new ListedObjects(List.of());

    private final Map<List<String>, HasMetadata> objects = new HashMap<>();

    ListedObjects(Collection<HasMetadata> listed) {
        listed.forEach(object -> objects.put(key(object), object));
    }

    /** The same object of the same version of the API. */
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
