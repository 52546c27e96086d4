package dev.kubeone.manifests.gaps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.catalog.resources.Resource;
import dev.kubeone.manifests.fields.ClusterDefaults;
import dev.kubeone.manifests.fields.ClusterFields;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Lists the unimplemented manifest fields and finds those that a manifest uses. */
public final class Gaps {

    private Gaps() {}

    /** Returns all gaps in file order. */
    public static List<Gap> all() {
        return Bundled.GAPS;
    }

    /** Returns whether any gap includes the field with this path pattern. */
    public static boolean cover(String pattern) {
        return all().stream().anyMatch(gap -> gap.covers(pattern));
    }

    /** Returns the gaps whose fields the manifest sets to non-default values. */
    public static List<Gap> askedBy(KubeOneCluster cluster) {
        JsonNode tree = Json.MAPPER.valueToTree(cluster);
        return all().stream()
                .filter(gap -> asks(values(tree, gap.path()), gap.path()))
                .toList();
    }

    /**
     * Returns the gaps whose fields the file explicitly sets to their defaults. The parsed manifest does not show this.
     *
     * @param written whether a path pattern is present in the file
     */
    public static List<Gap> askedByDefault(KubeOneCluster cluster, Predicate<String> written) {
        List<Gap> named = all().stream()
                .filter(gap -> !gap.defaultHappens() && written.test(gap.path()))
                .toList();
        if (named.isEmpty()) {
            return named;
        }
        JsonNode tree = Json.MAPPER.valueToTree(cluster);
        return named.stream()
                .filter(gap -> values(tree, gap.path()).anyMatch(Gaps::something))
                .filter(gap -> !asks(values(tree, gap.path()), gap.path()))
                .toList();
    }

    private static boolean asks(Stream<JsonNode> values, String path) {
        List<JsonNode> usual = values(Usual.TREE, path).toList();
        return values.anyMatch(value -> something(value) && !usual.contains(value));
    }

    /** An empty block counts as set, because its presence is significant. */
    private static boolean something(JsonNode value) {
        boolean off = value.isBoolean() && !value.booleanValue();
        boolean nothing = value.isNull()
                || value.isMissingNode()
                || (value.isTextual() && value.textValue().isEmpty());
        boolean none = value.isArray() && value.isEmpty();
        boolean switched = value.isObject() && value.has("enable") && !something(value.get("enable"));
        return !off && !nothing && !none && !switched;
    }

    /** Returns all values at a path pattern. {@code []} and {@code {}} match every item. */
    private static Stream<JsonNode> values(JsonNode tree, String path) {
        Stream<JsonNode> at = Stream.of(tree);
        for (String word : path.split("\\.", -1)) {
            boolean each = word.endsWith("[]") || word.endsWith("{}");
            String name = each ? word.substring(0, word.length() - 2) : word;
            at = at.map(node -> node.path(name)).flatMap(node -> each ? items(node) : Stream.of(node));
        }
        return at;
    }

    private static Stream<JsonNode> items(JsonNode node) {
        return StreamSupport.stream(node.spliterator(), false);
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

    /** Built lazily, because it is expensive and few manifests need it. */
    private static final class Usual {
        /** A manifest with only default values. Omitting the CNI plugin selects the default one. */
        static final JsonNode TREE = Json.MAPPER.valueToTree(ClusterDefaults.filled(
                ClusterFields.SHAPE.empty().toBuilder()
                        .cloudProvider(Defaults.of(CloudProvider.class).toBuilder()
                                .none(new CloudProvider.None())
                                .build())
                        .clusterNetwork(
                                ClusterFields.SHAPE.empty().clusterNetwork().with(Cni.ofExternal()))
                        .build(),
                KubernetesReleases.bundled()));
    }
}
