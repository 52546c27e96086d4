package dev.kubeone.catalog.os;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A section of a YAML file. Missing and invalid fields are recorded without stopping the parse. */
final class Section {
    private final String path;
    private final JsonNode node;
    private final List<String> problems;
    private final Set<String> read = new HashSet<>();

    /** @param path "" for the root */
    Section(String path, JsonNode node, List<String> problems) {
        this.path = path;
        this.node = node;
        this.problems = problems;
    }

    boolean has(String field) {
        return node.has(field);
    }

    /** Returns the field names. An empty section is reported as missing. */
    List<String> names() {
        var names = new ArrayList<String>();
        node.fieldNames().forEachRemaining(names::add);
        if (names.isEmpty()) {
            problems.add(path);
        }
        return names;
    }

    Section section(String field) {
        return new Section(at(field), field(field), problems);
    }

    String text(String field) {
        var text = field(field).asText("");
        if (text.isEmpty()) {
            problems.add(at(field));
        }
        return text;
    }

    /** Reads an absolute path. */
    String path(String field) {
        var text = text(field);
        if (!text.isEmpty() && !text.startsWith("/")) {
            wrong(field, "not an absolute path");
        }
        return text;
    }

    boolean flag(String field) {
        if (!field(field).isBoolean()) {
            problems.add(at(field));
        }
        return field(field).asBoolean();
    }

    /** Reads a required list that can be empty. */
    List<String> texts(String field) {
        if (!field(field).isArray()) {
            problems.add(at(field));
        }
        var texts = new ArrayList<String>();
        field(field).forEach(element -> texts.add(element.asText()));
        return texts;
    }

    /** Reads a nonempty list. */
    List<String> someTexts(String field) {
        var texts = texts(field);
        if (texts.isEmpty() && field(field).isArray()) {
            problems.add(at(field));
        }
        return texts;
    }

    /** Reads an enum value. Returns the first constant if the value is missing or invalid. */
    <E extends Enum<E>> E word(String field, Class<E> type) {
        var words = type.getEnumConstants();
        var text = text(field);
        return Arrays.stream(words)
                .filter(word -> word.name().equals(text))
                .findFirst()
                .orElseGet(() -> {
                    if (!text.isEmpty()) {
                        wrong(field, "not one of " + List.of(words));
                    }
                    return words[0];
                });
    }

    void wrong(String field, String why) {
        problems.add(at(field) + " (" + why + ")");
    }

    /** Reports all unread fields as unknown. */
    void close() {
        node.fieldNames().forEachRemaining(name -> {
            if (!read.contains(name)) {
                wrong(name, "no such field");
            }
        });
    }

    private JsonNode field(String field) {
        read.add(field);
        return node.path(field);
    }

    private String at(String field) {
        return path.isEmpty() ? field : path + "." + field;
    }
}
