package dev.kubeone.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A manifest with one control plane and one worker node, which tests change with YAML fragments. */
final class ManifestText {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String MANIFEST = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: demo
            versions: {kubernetes: 1.34.4}
            cloudProvider: {none: {}}
            clusterNetwork: {cni: {flannel: {}}}
            controlPlane:
              hosts: [{publicAddress: 192.0.2.11, hostname: cp-1, sshUsername: root, sshPrivateKeyFile: /keys/id}]
            staticWorkers:
              hosts: [{publicAddress: 192.0.2.14, hostname: w-1, sshUsername: root, sshPrivateKeyFile: /keys/id}]
            apiEndpoint: {host: 192.0.2.10}
            """;

    private ManifestText() {}

    static KubeOneCluster with(String... changes) throws IOException {
        var tree = YAML.readTree(MANIFEST);
        for (var change : changes) {
            tree = merged(tree, YAML.readTree(change));
        }
        var text = YAML.writeValueAsString(tree);
        return ManifestReader.of(text.getBytes(StandardCharsets.UTF_8))
                .named("demo")
                .read()
                .manifest();
    }

    /** Merges maps and lists recursively. A null value removes the field. */
    private static JsonNode merged(JsonNode base, JsonNode change) {
        if (base instanceof ObjectNode map && change instanceof ObjectNode) {
            change.properties().forEach(field -> {
                if (field.getValue().isNull()) {
                    map.remove(field.getKey());
                } else {
                    map.set(field.getKey(), merged(map.path(field.getKey()), field.getValue()));
                }
            });
            return map;
        }
        if (base instanceof ArrayNode list && change instanceof ArrayNode) {
            for (var n = 0; n < change.size(); n++) {
                list.set(n, merged(list.path(n), change.get(n)));
            }
            return list;
        }
        return change;
    }
}
