package dev.kubeone.model.manifest;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Creates sorted maps, so that output rendered from a manifest is deterministic. */
final class Sorted {
    private Sorted() {}

    static <V> Map<String, V> copyOf(Map<String, V> map) {
        return Collections.unmodifiableMap(new TreeMap<>(map));
    }
}
