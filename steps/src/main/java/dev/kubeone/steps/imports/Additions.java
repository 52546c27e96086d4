package dev.kubeone.steps.imports;

import dev.kubeone.model.imports.Imported;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.steps.settings.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects the result of an import. */
final class Additions {
    private final Map<List<Object>, Object> values = new LinkedHashMap<>();
    private final Map<List<Object>, List<Object>> items = new LinkedHashMap<>();
    private final Map<String, String> files = new TreeMap<>();
    private final Set<String> notes = new LinkedHashSet<>();

    /** Returns the path of field names that are joined with dots, followed by more. */
    static List<Object> path(String fields, Object... more) {
        return Stream.concat(Stream.of(fields.split("\\.", -1)), Stream.of(more))
                .toList();
    }

    void set(List<Object> path, Object value) {
        values.put(path, value);
    }

    void set(String fields, Object value) {
        set(path(fields), value);
    }

    /** Sets a field, unless the value is absent or is what the manifest has anyway. */
    void differing(String fields, String value, Object present) {
        if (!value.isEmpty() && !value.equals(String.valueOf(present))) {
            set(fields, value);
        }
    }

    void append(String list, Object item) {
        var all = items.computeIfAbsent(path(list), any -> new ArrayList<>());
        all.add(item);
        set(list, all);
    }

    void file(String path, String content) {
        files.put(path, content);
    }

    void note(String text) {
        notes.add(text);
    }

    void notExpressed(Setting setting, String why) {
        note(setting.component() + ": " + setting.text() + " is not imported: " + why);
    }

    Imported result(boolean managed) {
        var additions = values.entrySet().stream()
                .map(value -> new Imported.Addition(
                        value.getKey(), Yaml.documents(List.of(Map.of("value", value.getValue())))))
                .toList();
        return new Imported(managed, additions, files, List.copyOf(notes));
    }
}
