package dev.kubeone.manifests.machines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.model.manifest.KubeOneCluster;

/** Renders a worker set as a Cluster API {@code cluster.x-k8s.io/v1beta2} MachineDeployment. */
final class ClusterApiDeployment {
    private static final String CLUSTER = "cluster.x-k8s.io/cluster-name";
    private static final String DEPLOYMENT = "cluster.x-k8s.io/deployment-name";

    private ClusterApiDeployment() {}

    static JsonNode of(KubeOneCluster cluster, JsonNode set) {
        var given = set.path("clusterAPI");
        var name = set.path("name").asText();
        var other = given.path("clusterName").asText();
        var clusterName = other.isEmpty() ? cluster.name() : other;
        var object = JsonNodeFactory.instance.objectNode();
        object.put("apiVersion", "cluster.x-k8s.io/v1beta2").put("kind", "MachineDeployment");
        var metadata = object.putObject("metadata");
        metadata.put("name", name).put("namespace", given.path("namespace").asText());
        if (!given.path("annotations").isEmpty()) {
            metadata.set("annotations", given.path("annotations"));
        }
        var spec = object.putObject("spec");
        spec.put("clusterName", clusterName)
                .put("replicas", set.path("replicas").asInt());
        // The Cluster API webhook sets the same defaults. Setting them here makes the objects complete without it.
        labels(spec.putObject("selector").putObject("matchLabels"), clusterName, name);
        var rollout = spec.putObject("rollout").putObject("strategy").put("type", "RollingUpdate");
        rollout.putObject("rollingUpdate").put("maxSurge", 1).put("maxUnavailable", 0);
        var template = spec.putObject("template");
        labels(template.putObject("metadata").putObject("labels"), clusterName, name);
        var machine = template.putObject("spec");
        machine.put("clusterName", clusterName)
                .put("version", "v" + cluster.versions().kubernetes());
        machine.putObject("bootstrap").set("configRef", given.path("bootstrapConfigRef"));
        machine.set("infrastructureRef", given.path("infrastructureRef"));
        return object;
    }

    private static void labels(ObjectNode to, String cluster, String name) {
        to.put(CLUSTER, cluster).put(DEPLOYMENT, name);
    }
}
