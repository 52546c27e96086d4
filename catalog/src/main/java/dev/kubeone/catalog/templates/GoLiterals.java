package dev.kubeone.catalog.templates;

import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes values as Go template expressions. Unlike a values file, these keep integers apart from floats. */
public final class GoLiterals {
    /** An expression for nil that is also valid at the start of a pipeline. */
    public static final String NIL = "(coalesce)";

    private GoLiterals() {}

    /** @param value a map, list, string, number, boolean or null */
    public static String of(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> " " + of(entry.getKey()) + " " + of(entry.getValue()))
                    .collect(Collectors.joining("", "(dict", ")"));
        }
        if (value instanceof Collection<?> list) {
            return list.stream().map(each -> " " + of(each)).collect(Collectors.joining("", "(list", ")"));
        }
        if (value instanceof String text) {
            return quoted(text);
        }
        return value == null ? NIL : value.toString();
    }

    private static String quoted(String text) {
        var quoted = new StringBuilder("\"");
        for (var at = 0; at < text.length(); at++) {
            var each = text.charAt(at);
            if (each == '"' || each == '\\') {
                quoted.append('\\').append(each);
            } else if (Character.isISOControl(each)) {
                quoted.append("\\u").append(HexFormat.of().toHexDigits(each));
            } else {
                quoted.append(each);
            }
        }
        return quoted.append('"').toString();
    }
}
