package dev.kubeone.manifests.yaml;

import dev.kubeone.manifests.schema.Diagnostics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * An editable YAML document.
 *
 * <p>Every change is applied to both the parsed values and the text, and the two are compared at the end. If unexpected
 * formatting makes them differ, the text is regenerated from the values. The result is then correct, but comments are
 * lost.
 */
public final class YamlDraft {
    private final TracedText text;
    private YamlMap values;
    private final List<YamlChange> changes = new ArrayList<>();

    private YamlDraft(TracedText text, YamlMap values) {
        this.text = text;
        this.values = values;
    }

    /**
     * Parses a document.
     *
     * @return empty if the document cannot be edited; the reason is reported to {@code diagnostics}
     */
    public static Optional<YamlDraft> of(TracedText text, Diagnostics diagnostics) {
        Optional<YamlValue> root = YamlReading.read(text.text(), diagnostics);
        if (root.isPresent() && !(root.get() instanceof YamlMap)) {
            diagnostics.problem((org.yaml.snakeyaml.error.Mark) null, "the file must contain a YAML mapping", "");
        }
        return root.filter(YamlMap.class::isInstance).map(map -> new YamlDraft(text, (YamlMap) map));
    }

    public YamlMap values() {
        return values;
    }

    public Optional<YamlValue> get(YamlPlace at) {
        YamlValue value = values;
        for (Object step : at.steps()) {
            Optional<YamlValue> next = Optional.empty();
            if (step instanceof Integer index
                    && value instanceof YamlList list
                    && index < list.items().size()) {
                next = Optional.of(list.items().get(index));
            } else if (step instanceof String key && value instanceof YamlMap map) {
                next = map.get(key);
            }
            if (next.isEmpty()) {
                return next;
            }
            value = next.get();
        }
        return Optional.of(value);
    }

    public void rename(YamlPlace at, String key) {
        replaceEntry(at, key, value(at));
        changes.add(new YamlChange.Replace(at, key, null));
    }

    /** Replaces an entry whose value is not a block. */
    public void replace(YamlPlace at, String key, YamlValue value) {
        replaceEntry(at, key, value);
        changes.add(new YamlChange.Replace(at, key, value));
    }

    public void remove(YamlPlace at) {
        removeEntry(at);
        changes.add(new YamlChange.Remove(at));
    }

    /** Appends an entry to its mapping, creating parent mappings as needed. */
    public void insert(YamlPlace at, YamlValue value) {
        if (get(at.parent()).isPresent() && !get(at.parent()).get().isNull()) {
            putEntry(at, value);
            changes.add(new YamlChange.Insert(at, value, false, origin(value)));
        } else if (get(at.parent()).isPresent()) {
            replace(at.parent(), key(at.parent()), YamlMap.of(key(at), value));
        } else {
            insert(at.parent(), YamlMap.of(key(at), value));
        }
    }

    /** Adds an entry at the beginning of the document. */
    public void insertFirst(String key, YamlValue value) {
        boolean first = !values.entries().isEmpty();
        values = values.with(key, value);
        changes.add(new YamlChange.Insert(YamlPlace.of(key), value, first, -1));
    }

    /** Converts {@code key: value} to {@code outer: {inner: value}}. */
    public void wrap(YamlPlace at, String outer, String inner) {
        replaceEntry(at, outer, YamlMap.of(inner, value(at)));
        changes.add(new YamlChange.Wrap(at, outer, inner));
    }

    /** Converts each list item to {@code {key: item}}. */
    public void wrapItems(YamlPlace at, String key) {
        putEntry(at, ((YamlList) value(at)).map(item -> YamlMap.of(key, item)));
        changes.add(new YamlChange.WrapItems(at, key));
    }

    /** Moves an entry to the end of another existing mapping. */
    public void move(YamlPlace from, YamlPlace to) {
        putEntry(to, value(from));
        removeEntry(from);
        changes.add(new YamlChange.Move(from, to));
    }

    /** Appends the items of one list to another and removes the source list. */
    public void append(YamlPlace from, YamlPlace to) {
        putEntry(to, ((YamlList) value(to)).plus(((YamlList) value(from)).items()));
        removeEntry(from);
        changes.add(new YamlChange.Append(from, to));
    }

    private void putEntry(YamlPlace at, YamlValue value) {
        inMap(at, map -> map.with(key(at), value));
    }

    private void removeEntry(YamlPlace at) {
        inMap(at, map -> map.without(key(at)));
    }

    private void replaceEntry(YamlPlace at, String key, YamlValue value) {
        inMap(at, map -> map.replaced(key(at), key, value));
    }

    private void inMap(YamlPlace at, UnaryOperator<YamlMap> change) {
        values = (YamlMap) changed(values, at.parent().steps(), change);
    }

    private static YamlValue changed(YamlValue value, List<Object> steps, UnaryOperator<YamlMap> change) {
        if (steps.isEmpty()) {
            return change.apply((YamlMap) value);
        }
        List<Object> below = steps.subList(1, steps.size());
        if (steps.get(0) instanceof Integer index) {
            YamlList list = (YamlList) value;
            return list.with(index, changed(list.items().get(index), below, change));
        }
        YamlMap map = (YamlMap) value;
        String key = (String) steps.get(0);
        return map.with(key, changed(map.get(key).orElseThrow(), below, change));
    }

    /** Returns the document with all changes applied. */
    public Result result() {
        try {
            TextKeeper keeper = new TextKeeper(text);
            changes.forEach(keeper::make);
            TracedText kept = keeper.text();
            if (parsesTo(kept.text(), values)) {
                return new Result(kept, true);
            }
        } catch (CannotKeepException | org.yaml.snakeyaml.error.YAMLException written) {
            // Fall back to regenerating the text from the values.
        }
        return new Result(text.rewritten(YamlWriting.document(values)), false);
    }

    /**
     * The edited document.
     *
     * @param kept whether comments and layout were preserved
     */
    public record Result(TracedText text, boolean kept) {}

    private static boolean parsesTo(String text, YamlValue expected) {
        return YamlReading.read(text, new Diagnostics()).filter(expected::same).isPresent();
    }

    /** Returns the original offset of a value, or of its first descendant that existed in the original. */
    private int origin(YamlValue value) {
        if (value.line() > 0) {
            return text.originalOffset(value.line(), value.column());
        }
        return value instanceof YamlMap map
                ? map.entries().values().stream()
                        .mapToInt(this::origin)
                        .filter(origin -> origin >= 0)
                        .findFirst()
                        .orElse(-1)
                : -1;
    }

    private YamlValue value(YamlPlace at) {
        return get(at).orElseThrow(() -> new IllegalArgumentException(at + " does not exist"));
    }

    private static String key(YamlPlace at) {
        return at.key();
    }
}
