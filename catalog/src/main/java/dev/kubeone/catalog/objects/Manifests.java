package dev.kubeone.catalog.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Parses Kubernetes manifests in YAML or JSON, including multi-document files. */
public final class Manifests {
    private Manifests() {}

    /**
     * Returns the objects of all documents in order, with lists expanded into their items. Scalars, anchors, merge
     * keys and duplicate keys are interpreted as in kubectl.
     *
     * @throws BadManifestException for the first document that is not a valid object
     */
    public static List<KubeObject> parse(String text) {
        var objects = new ArrayList<KubeObject>();
        Documents.parse(text).forEach(document -> add(document.tree(), document.number(), document.line(), objects));
        return List.copyOf(objects);
    }

    /** Converts a map of plain values to an object. */
    public static KubeObject object(Map<String, ?> fields) {
        return object((ObjectNode) new JsonTree().of(fields), 1, 1);
    }

    /** Returns the hex SHA-256 of the objects, independent of how their manifests are formatted. */
    public static String digest(Collection<KubeObject> objects) {
        try {
            var sha256 = MessageDigest.getInstance("SHA-256");
            objects.forEach(object -> sha256.update((object.json() + "\n").getBytes(StandardCharsets.UTF_8)));
            return HexFormat.of().formatHex(sha256.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    private static void add(JsonNode tree, int document, int line, List<KubeObject> to) {
        if (tree.isNull() || tree.isMissingNode()) {
            return;
        }
        if (!(tree instanceof ObjectNode object)) {
            throw new BadManifestException(document, line, "expected an object, got " + kindOf(tree));
        }
        var items = object.path("items");
        if ((items.isArray() || items.isNull()) && text(object, "kind").endsWith("List")) {
            items.forEach(item -> add(ofList(object, item), document, line, to));
            return;
        }
        to.add(object(object, document, line));
    }

    /** Items of a typed list can inherit their kind and apiVersion from the list. */
    private static JsonNode ofList(ObjectNode list, JsonNode item) {
        var kind = text(list, "kind");
        if (!(item instanceof ObjectNode fields) || item.has("kind") || kind.equals("List")) {
            return item;
        }
        ObjectNode whole = JsonNodeFactory.instance.objectNode();
        whole.put("apiVersion", text(list, "apiVersion"));
        whole.put("kind", kind.substring(0, kind.length() - "List".length()));
        return whole.setAll(fields);
    }

    private static KubeObject object(ObjectNode tree, int document, int line) {
        var metadata = tree.path("metadata");
        var object = new KubeObject(
                text(tree, "apiVersion"),
                text(tree, "kind"),
                text(metadata, "namespace"),
                text(metadata, "name"),
                tree);
        require(object.apiVersion(), "apiVersion", document, line);
        require(object.kind(), "kind", document, line);
        require(object.name(), "metadata.name", document, line);
        return object;
    }

    private static void require(String value, String field, int document, int line) {
        if (value.isEmpty()) {
            throw new BadManifestException(document, line, field + " is required");
        }
    }

    private static String text(JsonNode tree, String field) {
        var value = tree.path(field);
        return value.isValueNode() && !value.isNull() ? value.asText() : "";
    }

    private static String kindOf(JsonNode tree) {
        return tree.isArray() ? "a list" : "a scalar";
    }
}
