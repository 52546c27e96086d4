package dev.kubeone.workflows.connection;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;

/**
 * A delta between two JSON objects. It contains the fields that differ, and {@code null} for removed fields. For a
 * multiline string, it contains only the changed lines, keyed by zero-based line number. A field must not change its
 * type.
 */
final class JsonChange {
    private JsonChange() {}

    static ObjectNode between(ObjectNode from, ObjectNode to) {
        var changed = to.objectNode();
        from.fieldNames().forEachRemaining(name -> {
            if (!to.has(name)) {
                changed.putNull(name);
            }
        });
        to.properties().forEach(field -> {
            var before = from.get(field.getKey());
            if (!field.getValue().equals(before)) {
                changed.set(field.getKey(), changed(before, field.getValue()));
            }
        });
        return changed;
    }

    private static JsonNode changed(JsonNode before, JsonNode now) {
        if (before instanceof TextNode from && now instanceof TextNode to) {
            return lines(from.textValue().split("\n", -1), to);
        }
        return before instanceof ObjectNode from && now instanceof ObjectNode to ? between(from, to) : now;
    }

    private static JsonNode lines(String[] before, TextNode now) {
        var after = now.textValue().split("\n", -1);
        if (before.length < 2 || before.length != after.length) {
            return now;
        }
        var changed = JsonNodeFactory.instance.objectNode();
        for (var n = 0; n < after.length; n++) {
            if (!after[n].equals(before[n])) {
                changed.put(String.valueOf(n), after[n]);
            }
        }
        return changed;
    }

    /** Applies the delta in place. Objects that the target was copied from are not modified. */
    static void apply(ObjectNode changes, ObjectNode to) {
        changes.properties().forEach(change -> {
            if (change.getValue().isNull()) {
                to.remove(change.getKey());
            } else if (change.getValue() instanceof ObjectNode inner
                    && to.get(change.getKey()) instanceof ObjectNode was) {
                apply(inner, was);
            } else if (change.getValue() instanceof ObjectNode lines
                    && to.get(change.getKey()) instanceof TextNode was) {
                to.put(change.getKey(), with(lines, was.textValue().split("\n", -1)));
            } else {
                to.set(change.getKey(), change.getValue());
            }
        });
    }

    private static String with(ObjectNode changed, String[] lines) {
        changed.properties()
                .forEach(line ->
                        lines[Integer.parseInt(line.getKey())] = line.getValue().textValue());
        return String.join("\n", lines);
    }
}
