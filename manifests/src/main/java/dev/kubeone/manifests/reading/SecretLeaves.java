package dev.kubeone.manifests.reading;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Stores the inline secrets of a manifest. Each secret is replaced in the manifest by a placeholder. */
final class SecretLeaves {
    private static final String MARK = ManifestReader.UNSEALED + "-";

    private final List<String> secrets = new ArrayList<>();

    /** Stores a secret and returns its placeholder. */
    String kept(String secret) {
        secrets.add(secret);
        return MARK + (secrets.size() - 1);
    }

    int count() {
        return secrets.size();
    }

    /** Replaces each placeholder with the result of applying {@code change} to its secret. */
    KubeOneCluster replaced(KubeOneCluster marked, UnaryOperator<String> change) {
        if (secrets.isEmpty()) {
            return marked;
        }

        Map<String, String> changed = new HashMap<>();
        for (String secret : secrets) {
            changed.put(MARK + changed.size(), change.apply(secret));
        }
        return Json.MAPPER.convertValue(replaced(Json.MAPPER.valueToTree(marked), changed), KubeOneCluster.class);
    }

    private static JsonNode replaced(JsonNode node, Map<String, String> changed) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(entry -> entry.setValue(replaced(entry.getValue(), changed)));
        } else if (node instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                list.set(i, replaced(list.get(i), changed));
            }
        }
        return node.isTextual() && changed.containsKey(node.textValue())
                ? TextNode.valueOf(changed.get(node.textValue()))
                : node;
    }

    @Override
    public String toString() {
        return secrets.size() + " secrets";
    }
}
