package dev.kubeone.catalog.os;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A template for a file on a host.
 *
 * @param content the file content, with {@code @NAME@} placeholders
 */
public record FileTemplate(String path, String content) {
    private static final Pattern PLACEHOLDER = Pattern.compile("@([A-Z_]+)@");

    public Stream<String> placeholders() {
        return PLACEHOLDER.matcher(content).results().map(found -> found.group(1));
    }

    /** @throws IllegalArgumentException if a value is missing */
    public String filled(Map<String, String> values) {
        return PLACEHOLDER
                .matcher(content)
                .replaceAll(found -> Matcher.quoteReplacement(value(found.group(1), values)));
    }

    /** Renders the template, omitting lines that have a placeholder with an empty value. */
    public String filledWhereGiven(Map<String, String> values) {
        return content.lines()
                .map(line -> new FileTemplate(path, line + "\n"))
                .filter(line -> line.placeholders()
                        .noneMatch(name -> value(name, values).isEmpty()))
                .map(line -> line.filled(values))
                .collect(Collectors.joining());
    }

    private String value(String name, Map<String, String> values) {
        var value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException(path + " needs @" + name + "@");
        }
        return value;
    }
}
