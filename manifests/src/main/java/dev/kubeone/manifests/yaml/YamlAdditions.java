package dev.kubeone.manifests.yaml;

import dev.kubeone.manifests.schema.Diagnostics;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds values to a document without changing those that it has. */
public final class YamlAdditions {
    private static final String STAGED = "itemsToAppend";

    private YamlAdditions() {}

    /** Returns the value of a field of a YAML mapping. */
    public static YamlValue parse(String mapping, String field) {
        return YamlReading.read(mapping, new Diagnostics())
                .flatMap(root -> root instanceof YamlMap map ? map.get(field) : Optional.empty())
                .orElseThrow(() -> new IllegalArgumentException("not a YAML mapping with the field " + field));
    }

    /**
     * Sets a field that is absent, or appends the items that a list lacks.
     *
     * @return false if the path leads through a list item or a scalar that the document does not have
     */
    public static boolean add(YamlDraft draft, YamlPlace at, YamlValue value) {
        for (var place = at; !place.steps().isEmpty(); place = place.parent()) {
            var parent = draft.get(place.parent()).filter(present -> !present.isNull());
            if (place.last() instanceof Integer
                    ? draft.get(place).isEmpty()
                    : parent.isPresent() && !(parent.get() instanceof YamlMap)) {
                return false;
            }
        }
        var present = draft.get(at);
        if (present.isEmpty()) {
            draft.insert(at, value);
        } else if (present.get().isNull()) {
            draft.remove(at);
            draft.insert(at, value);
        } else if (present.get() instanceof YamlList list && value instanceof YamlList more) {
            var fresh = more.items().stream()
                    .filter(item -> list.items().stream().noneMatch(item::same))
                    .toList();
            if (!fresh.isEmpty()) {
                // Moving items between lists keeps the comments in the existing one.
                var staged = YamlPlace.of(STAGED);
                draft.insert(staged, list(fresh));
                draft.append(staged, at);
            }
        }
        return true;
    }

    public static YamlList list(List<YamlValue> items) {
        return YamlList.empty().plus(items);
    }

    /** Returns the mapping with the entries of {@code more} that it lacks. */
    public static YamlMap completed(YamlMap map, Map<String, YamlValue> more) {
        var all = map;
        for (var entry : more.entrySet()) {
            all = all.get(entry.getKey()).isPresent() ? all : all.with(entry.getKey(), entry.getValue());
        }
        return all;
    }
}
