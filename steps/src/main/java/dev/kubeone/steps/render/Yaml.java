package dev.kubeone.steps.render;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.model.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads YAML, and writes maps as YAML documents in insertion order. Empty values are omitted. */
public final class Yaml {
    private static final YAMLMapper MAPPER = YAMLMapper.builder()
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
            .build();

    private Yaml() {}

    public static String documents(List<Map<String, Object>> documents) {
        var text = new StringBuilder();
        for (var document : documents) {

            text.append(Json.text(MAPPER, document));
        }
        return text.toString();
    }

    /** @throws IllegalArgumentException if the text is not valid YAML */
    public static JsonNode read(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("invalid YAML: " + e.getOriginalMessage(), e);
        }
    }

    /** Converts maps, lists, records and scalars. */
    public static JsonNode tree(Object value) {
        return MAPPER.valueToTree(value);
    }

    public static Fields fields() {
        return new Fields();
    }

    /** Returns {@code name, value} pairs in kubeadm's v1beta4 argument format, sorted by name. */
    public static List<Map<String, String>> arguments(Map<String, String> arguments) {
        var list = new ArrayList<Map<String, String>>();
        for (var entry : new java.util.TreeMap<>(arguments).entrySet()) {
            var argument = new LinkedHashMap<String, String>();
            argument.put("name", entry.getKey());
            argument.put("value", entry.getValue());
            list.add(argument);
        }
        return list;
    }

    /** A mapping under construction. */
    public static final class Fields {
        private final Map<String, Object> map = new LinkedHashMap<>();

        /** Omits null and empty strings, lists and maps. */
        public Fields put(String key, @Nullable Object value) {
            var empty = value == null
                    || "".equals(value)
                    || (value instanceof List<?> list && list.isEmpty())
                    || (value instanceof Map<?, ?> entries && entries.isEmpty());
            if (!empty) {
                map.put(key, value instanceof Fields fields ? fields.map() : value);
            }
            return this;
        }

        /** Keeps the value even if it is empty: an empty list of taints means "none", not "the default". */
        public Fields keep(String key, Object value) {
            map.put(key, value);
            return this;
        }

        public Map<String, Object> map() {
            return map;
        }
    }
}
