package dev.kubeone.steps.step;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A variable number of inputs with a common prefix. For example, the component {@code registry} contains {@code
 * REGISTRY_0}, {@code REGISTRY_1} and so on, which a script reads as {@code ${!name}}. If two prefixes match a
 * variable, it belongs to the longer one.
 *
 * @param values by the suffix after the prefix and underscore, such as "0" or "0__USERNAME"
 */
public record InputFamily(Map<String, String> values) {
    public static final InputFamily NONE = new InputFamily(Map.of());

    public InputFamily {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /** Keys the values by their zero-based index. */
    public static InputFamily numbered(List<String> texts) {
        return new InputFamily(
                IntStream.range(0, texts.size()).boxed().collect(Collectors.toMap(String::valueOf, texts::get)));
    }
}
