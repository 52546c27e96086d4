package dev.kubeone.manifests.yaml;

import dev.kubeone.manifests.schema.YamlPath;
import java.util.ArrayList;
import java.util.List;

/**
 * The path of a value from the document root, as mapping keys and list indexes.
 *
 * @param steps each element is a String or an Integer
 */
public record YamlPlace(List<Object> steps) {
    /** The whole document. */
    public static final YamlPlace TOP = new YamlPlace(List.of());

    public YamlPlace {
        steps = List.copyOf(steps);
    }

    public static YamlPlace of(Object... steps) {
        return new YamlPlace(List.of(steps));
    }

    public YamlPlace child(Object step) {
        List<Object> more = new ArrayList<>(steps);
        more.add(step);
        return new YamlPlace(more);
    }

    public YamlPlace parent() {
        return new YamlPlace(steps.subList(0, steps.size() - 1));
    }

    Object last() {
        return steps.get(steps.size() - 1);
    }

    String key() {
        return (String) last();
    }

    /** Converts this to a path for display and pattern matching. */
    public YamlPath path() {
        YamlPath path = YamlPath.ROOT;
        for (Object step : steps) {
            path = step instanceof Integer index ? path.item(index) : path.child((String) step);
        }
        return path;
    }
}
