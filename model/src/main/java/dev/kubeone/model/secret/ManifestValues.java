package dev.kubeone.model.secret;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.secret.FreeValue.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds and replaces the strings of a manifest that may be secret references. */
public final class ManifestValues {

    /** No path matches more than one pattern. */
    private static final Map<Place, Pattern> FIELDS = Map.of(
            Place.SECRET,
            Pattern.compile("cloudProvider\\.(cloudConfig|csiConfig)"
                    + "|containerRuntime\\.containerd\\.registries\\..+\\.auth"
                    + "|features\\.encryptionProviders\\.customEncryptionConfiguration"
                    + "|proxy\\.(username|password)"
                    + "|helmReleases\\[\\d+]\\.auth"
                    + "|files\\[\\d+]\\.secret"
                    + "|\\w+\\.hosts\\[\\d+]\\.(sshPrivateKeyPassphrase|sudoPassword)"),
            Place.PARAMETER,
            Pattern.compile("addons\\.(globalParams|addons\\[\\d+]\\.params)"),
            Place.VALUE,
            Pattern.compile("helmReleases\\[\\d+]\\.values\\[\\d+]\\.inline|dynamicWorkers\\[\\d+]\\.providerSpec"));

    private ManifestValues() {}

    /**
     * A string and its location.
     *
     * @param key the closest mapping key above the string
     */
    public record Found(String path, Place place, String key, String written) {
        public FreeValue value() {
            return FreeValue.of(place, key, written);
        }
    }

    /** Returns the strings in the order of the manifest's fields. */
    public static List<Found> of(KubeOneCluster manifest) {
        var all = new ArrayList<Found>();
        inFields(Json.MAPPER.valueToTree(manifest), "", "", found -> {
            all.add(found);
            return found.written();
        });
        return List.copyOf(all);
    }

    /** Returns a copy in which each string is replaced by the result of {@code change}. */
    public static KubeOneCluster replaced(KubeOneCluster manifest, Function<Found, String> change) {
        JsonNode tree = Json.MAPPER.valueToTree(manifest);
        var changed = inFields(tree.deepCopy(), "", "", change);

        return changed.equals(tree) ? manifest : Json.MAPPER.convertValue(changed, KubeOneCluster.class);
    }

    /** Replaces the strings of a free-form tree in place, and returns the tree. */
    public static JsonNode replace(JsonNode tree, Place place, Function<Found, String> change) {
        return within(tree, "", "", place, change);
    }

    private static JsonNode inFields(JsonNode node, String path, String key, Function<Found, String> change) {
        for (var field : FIELDS.entrySet()) {
            if (field.getValue().matcher(path).matches()) {
                return within(node, path, key, field.getKey(), change);
            }
        }
        return children(node, path, key, (child, at, name) -> inFields(child, at, name, change));
    }

    private static JsonNode within(
            JsonNode node, String path, String key, Place place, Function<Found, String> change) {
        return node.isTextual()
                ? TextNode.valueOf(change.apply(new Found(path, place, key, node.textValue())))
                : children(node, path, key, (child, at, name) -> within(child, at, name, place, change));
    }

    private interface Visitor {
        JsonNode visit(JsonNode node, String path, String key);
    }

    private static JsonNode children(JsonNode node, String path, String key, Visitor visitor) {
        if (node instanceof ObjectNode object) {
            var prefix = path.isEmpty() ? "" : path + ".";
            object.properties()
                    .forEach(field ->
                            field.setValue(visitor.visit(field.getValue(), prefix + field.getKey(), field.getKey())));
        } else if (node instanceof ArrayNode array) {
            for (var n = 0; n < array.size(); n++) {
                array.set(n, visitor.visit(array.get(n), path + "[" + n + "]", key));
            }
        }
        return node;
    }
}
