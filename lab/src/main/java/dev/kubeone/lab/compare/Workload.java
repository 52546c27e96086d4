package dev.kubeone.lab.compare;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.objects.KubeObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An object that runs pods.
 *
 * @param pod the spec of its pods
 */
record Workload(String kind, String namespace, String name, JsonNode pod) {
    private static final String TEMPLATE = "/spec/template/spec";
    private static final Map<String, String> POD_SPECS = Map.of(
            "DaemonSet", TEMPLATE,
            "Deployment", TEMPLATE,
            "ReplicaSet", TEMPLATE,
            "StatefulSet", TEMPLATE,
            "Job", TEMPLATE,
            "CronJob", "/spec/jobTemplate" + TEMPLATE,
            "Pod", "/spec");

    /** @param namespace the default for objects without a namespace */
    static List<Workload> in(List<KubeObject> objects, String namespace) {
        return objects.stream()
                .filter(object -> POD_SPECS.containsKey(object.kind()))
                .map(object -> new Workload(
                        object.kind(),
                        object.namespace().isEmpty() ? namespace : object.namespace(),
                        object.name(),
                        object.tree().at(POD_SPECS.get(object.kind()))))
                .toList();
    }

    String place() {
        return kind + "/" + name;
    }

    Subject serviceAccount() {
        var account =
                pod.path("serviceAccountName").asText(pod.path("serviceAccount").asText(""));
        return Subject.serviceAccount(namespace, account.isEmpty() ? "default" : account);
    }

    /** Init containers first. */
    List<Container> containers() {
        return Stream.of("initContainers", "containers")
                .flatMap(field -> Trees.items(pod.path(field)))
                .map(container -> new Container(container, pod.path("volumes")))
                .toList();
    }

    Set<String> imageNames() {
        return containers().stream().map(Container::imageName).collect(Collectors.toSet());
    }
}
