package dev.kubeone.manifests.yaml;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** An immutable mapping from strings to values, in document order. */
public final class YamlMap implements YamlValue {
    private final Map<String, YamlValue> entries;
    private final int line;
    private final int column;

    YamlMap(Map<String, YamlValue> entries, int line, int column) {
        this.entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
        this.line = line;
        this.column = column;
    }

    public static YamlMap empty() {
        return new YamlMap(Map.of(), 0, 0);
    }

    public static YamlMap of(String key, YamlValue value) {
        return new YamlMap(Map.of(key, value), 0, 0);
    }

    public Map<String, YamlValue> entries() {
        return entries;
    }

    public Optional<YamlValue> get(String key) {
        return Optional.ofNullable(entries.get(key));
    }

    YamlMap with(String key, YamlValue value) {
        Map<String, YamlValue> copy = new LinkedHashMap<>(entries);
        copy.put(key, value);
        return new YamlMap(copy, line, column);
    }

    YamlMap without(String key) {
        Map<String, YamlValue> copy = new LinkedHashMap<>(entries);
        copy.remove(key);
        return new YamlMap(copy, line, column);
    }

    /** Returns a copy with one entry replaced. */
    YamlMap replaced(String key, String newKey, YamlValue value) {
        Map<String, YamlValue> copy = new LinkedHashMap<>();
        entries.forEach((k, v) -> copy.put(k.equals(key) ? newKey : k, k.equals(key) ? value : v));
        return new YamlMap(copy, line, column);
    }

    @Override
    public int line() {
        return line;
    }

    @Override
    public int column() {
        return column;
    }

    @Override
    public boolean same(YamlValue other) {
        return other instanceof YamlMap map
                && map.entries.keySet().equals(entries.keySet())
                && entries.entrySet().stream()
                        .allMatch(entry -> map.get(entry.getKey())
                                .filter(entry.getValue()::same)
                                .isPresent());
    }
}
