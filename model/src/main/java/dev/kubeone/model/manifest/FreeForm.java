package dev.kubeone.model.manifest;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Helpers for schemaless values: strings, numbers, booleans, and lists and maps of them. */
public final class FreeForm {
    private FreeForm() {}

    /** Returns a sorted, deeply immutable copy. */
    static Map<String, Object> copyOf(Map<String, Object> map) {
        Map<String, Object> copy = new TreeMap<>();
        map.forEach((key, value) -> copy.put(key, fixed(value)));
        return Collections.unmodifiableMap(copy);
    }

    /** Merges mappings at every depth. Any other value of {@code over} replaces that of {@code under}. */
    public static Map<String, Object> merged(Map<?, ?> under, Map<?, ?> over) {
        Map<String, Object> all = new LinkedHashMap<>();
        under.forEach((key, value) -> all.put(String.valueOf(key), value));
        over.forEach((key, value) -> all.merge(
                String.valueOf(key),
                value,
                (old, fresh) ->
                        old instanceof Map<?, ?> one && fresh instanceof Map<?, ?> other ? merged(one, other) : fresh));
        return all;
    }

    private static Object fixed(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> copy = new TreeMap<>();
            map.forEach((key, inner) -> copy.put(String.valueOf(key), fixed(inner)));
            return Collections.unmodifiableMap(copy);
        }
        if (value instanceof List<?> list) {
            List<Object> copy = new ArrayList<>();
            list.forEach(item -> copy.add(fixed(item)));
            return Collections.unmodifiableList(copy);
        }
        return value;
    }
}
