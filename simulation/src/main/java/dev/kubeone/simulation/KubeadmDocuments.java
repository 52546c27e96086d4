package dev.kubeone.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.model.manifest.Taint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads the fields that the simulation needs from a kubeadm configuration. */
record KubeadmDocuments(List<JsonNode> documents) {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Taint CONTROL_PLANE = new Taint("node-role.kubernetes.io/control-plane", "", "NoSchedule");

    /** Reads a job's kubeadm configuration and discovery file. */
    static KubeadmDocuments of(Map<String, String> environment) {
        return parse(environment.get("KUBEADM_CONFIG") + environment.getOrDefault("DISCOVERY", ""));
    }

    private static KubeadmDocuments parse(String text) {
        try (var values = YAML.readerFor(JsonNode.class).<JsonNode>readValues(text)) {
            return new KubeadmDocuments(values.readAll());
        } catch (IOException e) {
            throw new UncheckedIOException("the kubeadm configuration is not YAML", e);
        }
    }

    String nodeName() {
        return registration().path("name").asText();
    }

    String nodeAddress() {
        return kubeletArgument("node-ip");
    }

    /** Whether the node registers with the cloud provider's "uninitialized" taint. */
    boolean awaitsCloud() {
        return kubeletArgument("cloud-provider").equals("external");
    }

    private String kubeletArgument(String name) {
        for (var argument : registration().path("kubeletExtraArgs")) {
            if (argument.path("name").asText().equals(name)) {
                return argument.path("value").asText();
            }
        }
        return "";
    }

    boolean controlPlane() {
        return kind("InitConfiguration").isObject()
                || kind("JoinConfiguration").path("controlPlane").isObject();
    }

    /** The configured taints. A control plane without any gets kubeadm's default. */
    List<Taint> taints() {
        var given = registration().path("taints");
        if (given.isMissingNode()) {
            return controlPlane() ? List.of(CONTROL_PLANE) : List.of();
        }
        var taints = new ArrayList<Taint>();
        given.forEach(taint -> taints.add(new Taint(
                taint.path("key").asText(),
                taint.path("value").asText(),
                taint.path("effect").asText())));
        return taints;
    }

    /** {@code host:port} of the API server. */
    String endpoint() {
        var cluster = kind("ClusterConfiguration");
        return cluster.isObject()
                ? cluster.path("controlPlaneEndpoint").asText()
                : kind("Config").at("/clusters/0/cluster/server").asText().replaceFirst("^https://", "");
    }

    /** Only set for {@code kubeadm init}. */
    String serviceSubnet() {
        return kind("ClusterConfiguration")
                .path("networking")
                .path("serviceSubnet")
                .asText();
    }

    private JsonNode registration() {
        var init = kind("InitConfiguration");
        return (init.isObject() ? init : kind("JoinConfiguration")).path("nodeRegistration");
    }

    private JsonNode kind(String kind) {
        return documents.stream()
                .filter(document -> document.path("kind").asText().equals(kind))
                .findFirst()
                .orElseGet(() -> YAML.missingNode());
    }
}
