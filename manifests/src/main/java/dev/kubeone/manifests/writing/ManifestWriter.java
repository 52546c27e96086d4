package dev.kubeone.manifests.writing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.manifests.fields.ClusterFields;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;

/**
 * Serializes a manifest, including defaults and omitting empty values. The output is deterministic and parses back to
 * the same manifest. Values that may be secrets are masked.
 */
public final class ManifestWriter {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .enable(SerializationFeature.INDENT_OUTPUT)
            .build();
    private static final ObjectMapper YAML = YAMLMapper.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
            .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
            .build();

    private ManifestWriter() {}

    public static String yaml(KubeOneCluster cluster) {
        return yaml(tree(cluster));
    }

    public static String yaml(JsonNode tree) {
        return write(YAML, tree);
    }

    public static String json(KubeOneCluster cluster) {
        return write(JSON, tree(cluster)) + "\n";
    }

    /** Returns the fields as a JSON tree. */
    public static JsonNode tree(KubeOneCluster cluster) {
        return fields(cluster, true);
    }

    private static JsonNode fields(KubeOneCluster cluster, boolean masks) {
        var tree = new Fields(masks).of(ClusterFields.SHAPE, data(cluster));
        for (var file : tree.path("files")) {
            if (!file.has("source") && !file.has("content") && !file.has("secret")) {
                ((ObjectNode) file).put("content", "");
            }
        }
        return tree;
    }

    private static JsonNode data(KubeOneCluster cluster) {
        ObjectNode data = JSON.valueToTree(cluster);
        // These fields keep what a cluster has only while they are unset.
        if (cluster.features().encryptionProviders().unset()) {
            data.withObject("/features/encryptionProviders").remove("enable");
        }
        if (cluster.features().nodeLocalDNS().equals(Features.NodeLocalDns.UNSET)) {
            data.withObject("/features").remove("nodeLocalDNS");
        }
        return data;
    }

    /** The only form in which no value is masked. It is for an encrypted file. */
    public static JsonNode unmasked(KubeOneCluster cluster) {
        return fields(cluster, false);
    }

    private static String write(ObjectMapper mapper, JsonNode tree) {

        return Json.text(mapper, tree);
    }
}
