package dev.kubeone.manifests.schema;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The path of a value in a document. It is formatted lazily, because most values are valid and are never reported. */
public final class YamlPath {
    public static final YamlPath ROOT = new YamlPath(() -> new Written("", ""));

    private static final int LONGEST_PLAIN = 80;

    private record Written(String text, String pattern) {}

    private final Supplier<Written> writing;
    private @Nullable Written written;

    private YamlPath(Supplier<Written> writing) {
        this.writing = writing;
    }

    /** Returns the path of nested fields, starting at the root. */
    public static YamlPath of(List<String> fields) {
        return ROOT.below(fields);
    }

    /** Returns a path with the given text. */
    public static YamlPath written(String path) {
        return new YamlPath(() -> new Written(path, path));
    }

    /** Returns the display form, such as {@code controlPlane.hosts[0].labels["a/b"]}. */
    public String text() {
        return written().text;
    }

    /** Returns the path without indexes and keys, such as {@code controlPlane.hosts[].labels{}}. */
    public String pattern() {
        return written().pattern;
    }

    private Written written() {
        Written known = written;
        if (known == null) {
            known = writing.get();
            written = known;
        }
        return known;
    }

    public YamlPath child(String field) {
        return new YamlPath(() -> {
            String name = plain(field) ? field : DisplayValue.quoted(field);
            return new Written(joined(text(), name), joined(pattern(), name));
        });
    }

    /** Returns the path of nested fields, starting at this path. */
    public YamlPath below(List<String> fields) {
        YamlPath path = this;
        for (String field : fields) {
            path = path.child(field);
        }
        return path;
    }

    /** Returns the path of a list item. */
    public YamlPath item(int index) {
        return new YamlPath(() -> new Written(text() + "[" + index + "]", pattern() + "[]"));
    }

    /** Returns the path of a map value. */
    public YamlPath key(String key) {
        return new YamlPath(() -> new Written(
                plain(key) ? joined(text(), key) : text() + "[" + DisplayValue.quoted(key) + "]", pattern() + "{}"));
    }

    /** Returns whether a name needs no quotes. Avoids regular expressions, because it is called for every path. */
    private static boolean plain(String name) {
        return !name.isEmpty()
                && name.length() <= LONGEST_PLAIN
                && name.chars()
                        .allMatch(character -> character == '-'
                                || character == '_'
                                || (character < 128 && Character.isLetterOrDigit(character)));
    }

    private static String joined(String parent, String name) {
        return parent.isEmpty() ? name : parent + "." + name;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof YamlPath path && written().equals(path.written());
    }

    @Override
    public int hashCode() {
        return written().hashCode();
    }

    @Override
    public String toString() {
        return text();
    }
}
