package dev.kubeone.model.schema;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Where a value stands in a document. It is written when somebody asks: most values are right, and nobody does. */
public final class YamlPath {
    public static final YamlPath ROOT = new YamlPath(() -> new Written("", ""));

    private static final int LONGEST_PLAIN = 80;

    private record Written(String text, String pattern) {}

    private final Supplier<Written> writing;
    private @Nullable Written written;

    private YamlPath(Supplier<Written> writing) {
        this.writing = writing;
    }

    /** The field that these names lead to, from the top. */
    public static YamlPath of(List<String> fields) {
        return ROOT.below(fields);
    }

    /** The place that is written like this. */
    public static YamlPath written(String path) {
        return new YamlPath(() -> new Written(path, path));
    }

    /** As shown to people: {@code controlPlane.hosts[0].labels["a/b"]}. */
    public String text() {
        return written().text;
    }

    /** The same for every item and key: {@code controlPlane.hosts[].labels{}}. */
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

    /** A named field below this place. */
    public YamlPath child(String field) {
        return new YamlPath(() -> {
            String name = plain(field) ? field : DisplayValue.quoted(field);
            return new Written(joined(text(), name), joined(pattern(), name));
        });
    }

    /** The field that these names lead to, from this place. */
    public YamlPath below(List<String> fields) {
        YamlPath path = this;
        for (String field : fields) {
            path = path.child(field);
        }
        return path;
    }

    /** An item of the list that is here. */
    public YamlPath item(int index) {
        return new YamlPath(() -> new Written(text() + "[" + index + "]", pattern() + "[]"));
    }

    /** The value of a free key of the map that is here. */
    public YamlPath key(String key) {
        return new YamlPath(() -> new Written(
                plain(key) ? joined(text(), key) : text() + "[" + DisplayValue.quoted(key) + "]", pattern() + "{}"));
    }

    /** Whether a name needs no quotes. Every place of every document is asked this: no pattern is matched for it. */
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
