package dev.kubeone.activities.kubernetes.nodes;

import dev.kubeone.activities.kubernetes.pods.PodDiagnosis;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.manifest.Taint;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads the facts of a Node. */
public final class NodeReading {
    private static final String CONTROL_PLANE_LABEL = "node-role.kubernetes.io/control-plane";

    /** The problem reported for a node without a Ready condition. */
    public static final String SILENT = "its kubelet has not reported a status yet";

    private NodeReading() {}

    public static NodeFacts node(Node node) {
        var labels = nonNull(node.getMetadata().getLabels());
        var problem = node.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .map(NodeReading::problem)
                .findFirst()
                .orElse(SILENT);
        return new NodeFacts(
                node.getMetadata().getName(),
                problem.isEmpty(),
                labels.containsKey(CONTROL_PLANE_LABEL),
                !Boolean.TRUE.equals(node.getSpec().getUnschedulable()),
                node.getStatus().getNodeInfo().getKubeletVersion().replaceFirst("^v", ""),
                node.getStatus().getAddresses().stream()
                        .map(NodeAddress::getAddress)
                        .toList(),
                labels,
                nonNull(node.getMetadata().getAnnotations()),
                taints(node),
                PodDiagnosis.brief(problem));
    }

    private static List<Taint> taints(Node node) {
        return node.getSpec().getTaints().stream().map(NodeReading::taint).toList();
    }

    static Taint taint(io.fabric8.kubernetes.api.model.Taint taint) {
        return new Taint(taint.getKey(), Objects.requireNonNullElse(taint.getValue(), ""), taint.getEffect());
    }

    static Optional<String> whyNotReady(KubernetesClient client, String name) {
        var node = client.nodes().withName(name).get();
        if (node == null) {
            return Optional.of("node " + name + " does not exist");
        }
        var facts = node(node);
        return facts.ready() ? Optional.empty() : Optional.of("the node is not Ready: " + facts.problem());
    }

    /** Returns why a node is not Ready according to its condition, or "" if it is Ready. */
    public static String problem(NodeCondition ready) {
        return ready.getStatus().equals("True")
                ? ""
                : Objects.toString(ready.getReason(), "") + ": " + Objects.toString(ready.getMessage(), "");
    }

    private static Map<String, String> nonNull(Map<String, String> map) {
        return map == null ? Map.of() : map;
    }
}
