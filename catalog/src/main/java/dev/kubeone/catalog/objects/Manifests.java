package dev.kubeone.catalog.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;

/** Reads manifests of Kubernetes objects: YAML of any style, JSON, many documents in one text. */
public final class Manifests {
    private Manifests() {}

    /**
     * The objects of all documents, in order; those of a list one by one. Scalars, anchors and merged maps mean what they
     * mean to kubectl.
     *
     * @throws BadManifestException for the first document that is no object
     */
    public static List<KubeObject> parse(String text) {
        return parse(text, new TreeConstructor(false));
    }

    /** Like {@link #parse(String)}, but as Helm reads a rendered chart: the last of duplicate keys wins. */
    public static List<KubeObject> parseRendered(String text) {
        return parse(text, new TreeConstructor(true));
    }

    private static List<KubeObject> parse(String text, TreeConstructor trees) {
        var objects = new ArrayList<KubeObject>();
        var number = 1;
        var line = 1;
        try {
            var documents = TreeConstructor.documents(new StringReader(withoutMark(text)))
                    .iterator();
            for (; documents.hasNext(); number++) {
                var document = documents.next();
                line = line(document);
                add(new JsonTree().of(trees.tree(document)), number, line, objects);
            }
        } catch (MarkedYAMLException e) {
            throw new BadManifestException(number, line(e, line), "it is not valid YAML: " + firstLine(e.getProblem()));
        } catch (YAMLException | IllegalArgumentException e) {
            throw new BadManifestException(number, line, "it is not valid YAML: " + firstLine(e.getMessage()));
        }
        return List.copyOf(objects);
    }

    /** The object of a map of plain values. */
    public static KubeObject object(Map<String, ?> fields) {
        return object((ObjectNode) new JsonTree().of(fields), 1, 1);
    }

    /** The SHA-256 of all objects, in hex: the same for manifests that mean the same, however they are written. */
    public static String digest(Collection<KubeObject> objects) {
        try {
            var sha256 = MessageDigest.getInstance("SHA-256");
            objects.forEach(object -> sha256.update((object.json() + "\n").getBytes(StandardCharsets.UTF_8)));
            return HexFormat.of().formatHex(sha256.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    private static void add(JsonNode tree, int document, int line, List<KubeObject> to) {
        if (tree.isNull() || tree.isMissingNode()) {
            return;
        }
        if (!(tree instanceof ObjectNode object)) {
            throw new BadManifestException(document, line, "it is no object but " + kindOf(tree));
        }
        if (object.get("items") instanceof ArrayNode items
                && text(object, "kind").endsWith("List")) {
            items.forEach(item -> add(ofList(object, item), document, line, to));
            return;
        }
        to.add(object(object, document, line));
    }

    /** Items of a list of one kind may leave their own kind and version to the list. */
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
            throw new BadManifestException(document, line, "it has no " + field);
        }
    }

    private static String text(JsonNode tree, String field) {
        var value = tree.path(field);
        return value.isValueNode() && !value.isNull() ? value.asText() : "";
    }

    private static String kindOf(JsonNode tree) {
        return tree.isArray() ? "a list" : "a single value";
    }

    /** Of its first content; comments that stand before it are not what is wrong. */
    private static int line(Node document) {
        return document.getStartMark().getLine() + 1;
    }

    private static int line(MarkedYAMLException e, int otherwise) {
        return e.getProblemMark() == null ? otherwise : e.getProblemMark().getLine() + 1;
    }

    private static String firstLine(@Nullable String message) {
        return message == null
                ? "it cannot be parsed"
                : message.lines().findFirst().orElse("it cannot be parsed");
    }

    private static String withoutMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
