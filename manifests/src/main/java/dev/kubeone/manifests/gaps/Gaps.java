package dev.kubeone.manifests.gaps;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.resources.Resource;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the unimplemented manifest fields and finds those that a manifest uses. */
public final class Gaps {

    private static final List<Object> UNSET = List.of(false, "", Map.of());

    private Gaps() {}

    /** Returns all gaps in file order. */
    public static List<Gap> all() {
        return Bundled.GAPS;
    }

    /** Returns whether any gap includes the field with this path pattern. */
    public static boolean cover(String pattern) {
        return all().stream().anyMatch(gap -> gap.covers(pattern));
    }

    /** Returns the gaps whose fields the manifest sets. No such field has a default. */
    public static List<Gap> askedBy(KubeOneCluster cluster) {
        return all().stream().filter(gap -> isSet(cluster, gap.path())).toList();
    }

    /** An empty block counts as set, because its presence is significant. */
    private static boolean isSet(KubeOneCluster cluster, String path) {
        Stream<?> at = Stream.of(cluster);
        for (String name : path.replace("[]", "").split("\\.", -1)) {
            at = at.map(block -> field(block, name))
                    .flatMap(value -> value instanceof List<?> items ? items.stream() : Stream.ofNullable(value));
        }
        return at.anyMatch(value -> !UNSET.contains(value));
    }

    private static @Nullable Object field(Object block, String name) {
        try {
            return block.getClass().getMethod(name).invoke(block);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("gaps.yaml names a field that does not exist: " + name, e);
        }
    }

    /** Loaded lazily on first use. */
    private static final class Bundled {
        static final List<Gap> GAPS = read();

        private static List<Gap> read() {
            return List.of(new Resource(Gaps.class, "gaps.yaml")
                    .read(text ->
                            new YAMLMapper().readerFor(Gap[].class).at("/gaps").<Gap[]>readValue(text)));
        }
    }
}
