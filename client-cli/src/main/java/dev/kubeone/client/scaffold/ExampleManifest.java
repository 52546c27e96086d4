package dev.kubeone.client.scaffold;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.client.output.DataWriter;
import dev.kubeone.client.output.OutputFormat;
import dev.kubeone.model.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds an example manifest from individual fields. */
public final class ExampleManifest {
    private static final Set<String> WITH_CLOUD_CONFIG = Set.of("azure", "openstack", "vsphere");

    private static final Set<String> WITHOUT_CONTROLLER = Set.of("none", "vmwareCloudDirector");

    private final ObjectNode root = Json.MAPPER.createObjectNode();

    public ExampleManifest(String name, String version, String provider) {
        set("apiVersion", "kubeone.k8c.io/v1beta2");
        set("kind", "KubeOneCluster");
        set("name", name);
        set("versions.kubernetes", version);
        set("cloudProvider." + provider, provider.equals("kubevirt") ? Map.of("infraNamespace", "tenant-a") : Map.of());
        set("cloudProvider.external", WITHOUT_CONTROLLER.contains(provider) ? null : true);
        set("cloudProvider.cloudConfig", WITH_CLOUD_CONFIG.contains(provider) ? "env:CLOUD_CONFIG" : null);
        set("cloudProvider.csiConfig", provider.equals("vsphere") ? "env:CSI_CONFIG" : null);
    }

    /** Sets the field at a dotted path, unless the value is null. */
    public void set(String path, @Nullable Object value) {
        if (value != null) {
            var dot = path.lastIndexOf('.');
            var parent = dot < 0
                    ? root
                    : root.withObject("/" + path.substring(0, dot).replace('.', '/'));
            parent.set(path.substring(dot + 1), Json.MAPPER.<JsonNode>valueToTree(value));
        }
    }

    /**
     * Parses hosts that are separated by spaces, each with comma-separated {@code field:value} pairs.
     *
     * @throws IllegalArgumentException if a pair is malformed
     */
    public static List<Map<String, Object>> hosts(String text) {
        var hosts = new ArrayList<Map<String, Object>>();
        for (var host : text.strip().split("\\s+", -1)) {
            var fields = new LinkedHashMap<String, Object>();
            for (var pair : host.split(",", -1)) {
                var parts = pair.split(":", 2);
                if (parts.length < 2 || parts[0].isEmpty()) {
                    throw new IllegalArgumentException("expected field:value but was '" + pair + "'");
                }
                fields.put(parts[0], typed(parts[0], parts[1]));
            }
            hosts.add(fields);
        }
        return hosts;
    }

    private static Object typed(String field, String value) {
        if (!field.endsWith("Port")) {
            return field.equals("isLeader") ? Boolean.valueOf(value) : value;
        }
        if (!value.matches("[0-9]{1,5}")) {
            throw new IllegalArgumentException(field + " must be a port number but was '" + value + "'");
        }
        return Integer.valueOf(value);
    }

    public String yaml() {
        return DataWriter.write(root, OutputFormat.yaml) + "\n";
    }
}
