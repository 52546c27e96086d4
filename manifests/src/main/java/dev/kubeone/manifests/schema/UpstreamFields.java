package dev.kubeone.manifests.schema;

import dev.kubeone.catalog.resources.Resource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The fields of the upstream KubeOne manifest, used to recognize fields that are not supported here. */
public final class UpstreamFields {
    private UpstreamFields() {}

    /** Path patterns of all leaf fields. */
    public static List<String> leaves() {
        return File.LINES.stream().map(Line::leaf).toList();
    }

    /** Returns whether KubeOne has a field at or below this path pattern. */
    public static boolean has(String pattern) {
        return within(pattern).findAny().isPresent();
    }

    /** Returns whether KubeOne accepts but ignores the field and all its children. */
    public static boolean ignored(String pattern) {
        return has(pattern) && within(pattern).allMatch(Line::ignored);
    }

    /**
     * Returns the first manifest version that had this field, possibly under another name. A block has the version of
     * its oldest field, and a path inside a leaf has the version of the leaf. Empty for fields that KubeOne does not
     * have.
     */
    public static Optional<String> since(String pattern) {
        var lines =
                has(pattern) ? within(pattern) : File.LINES.stream().filter(line -> isOrIsUnder(pattern, line.leaf()));
        return lines.map(Line::since).sorted().findFirst();
    }

    private static Stream<Line> within(String pattern) {
        return File.LINES.stream().filter(line -> isOrIsUnder(line.leaf(), pattern));
    }

    private static boolean isOrIsUnder(String path, String above) {
        if (!path.startsWith(above)) {
            return false;
        }
        String rest = path.substring(above.length());
        return rest.isEmpty() || ".[{".indexOf(rest.charAt(0)) >= 0;
    }

    /** @param since the API version without its group, such as {@code v1alpha1} */
    private record Line(String leaf, String since, boolean ignored) {
        static Line of(String text) {
            String[] words = text.split(" ");
            return new Line(words[0], words[1], words.length > 2);
        }
    }

    /** Loaded lazily, only if a manifest contains an unknown field. */
    private static final class File {
        static final List<Line> LINES = read();

        private static List<Line> read() {
            return new Resource(UpstreamFields.class, "upstream-fields.txt")
                    .text()
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(Line::of)
                    .toList();
        }
    }
}
