package dev.kubeone.manifests.gotemplate;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts template data to maps, lists and scalars. A struct becomes a map with the extra key {@link #JSON}, which
 * also makes it true.
 *
 * @param words the words of the templates. Members that no template names are omitted
 */
public record PlainData(Set<String> words) {
    /** The key of a struct's JSON encoding. */
    public static final String JSON = "_json";

    private static final Pattern WORD = Pattern.compile("\\w++");

    public static PlainData of(Collection<String> templates) {
        return new PlainData(templates.stream()
                .filter(text -> text.contains("{{"))
                .flatMap(text -> WORD.matcher(text).results())
                .map(word -> word.group())
                .collect(Collectors.toSet()));
    }

    public Map<String, Object> members(Go.Struct struct) {
        if (struct.absent()) {
            return Map.of();
        }
        var named = new TreeMap<>(struct.members());
        named.keySet().removeIf(name -> !words.contains(name) && !name.equals("String"));
        var plain = entries(named);
        plain.put(JSON, words.contains(JSON) ? struct.json().get() : "");
        return plain;
    }

    @Nullable
    Object value(Object typed) {
        var value = typed instanceof Go.ClosedMap closed ? closed.entries() : Go.bare(typed);
        if (value instanceof Go.Struct struct) {
            return members(struct);
        }
        if (value instanceof Map<?, ?> map) {
            return entries(map);
        }
        if (value instanceof List<?> list) {
            return list.stream().map(this::value).toList();
        }
        return value instanceof Go.Marker || value instanceof Go.Callable ? null : value;
    }

    private Map<String, Object> entries(Map<?, ?> map) {
        var plain = new TreeMap<String, Object>();
        map.forEach((key, typed) -> {
            var value = value(typed);
            if (value != null) {
                plain.put(key.toString(), value);
            }
        });
        return plain;
    }
}
