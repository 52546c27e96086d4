package dev.kubeone.steps.firewall;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.steps.plan.ClusterView;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The host TCP ports that component and addon pods use on every node. */
final class ComponentPorts {
    private static final List<String> PROBES = List.of("livenessProbe", "readinessProbe", "startupProbe");

    private ComponentPorts() {}

    static List<Integer> onEveryNode(ClusterView view) {
        return view.components().stream()
                .flatMap(set -> set.objects().stream())
                .filter(object -> object.kind().equals("DaemonSet"))
                .map(object -> object.tree().path("spec").path("template").path("spec"))
                .flatMap(ComponentPorts::of)
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<Integer> of(JsonNode pod) {
        var onHost = pod.path("hostNetwork").asBoolean();
        return stream(pod.path("containers"))
                .flatMap(container -> Stream.concat(
                        stream(container.path("ports"))
                                .filter(port ->
                                        port.path("protocol").asText("TCP").equals("TCP"))
                                .map(port -> port.path(onHost ? "containerPort" : "hostPort")),
                        onHost ? probed(container) : Stream.of()))
                .filter(JsonNode::isIntegralNumber)
                .map(JsonNode::asInt);
    }

    private static Stream<JsonNode> probed(JsonNode container) {
        return PROBES.stream()
                .map(probe -> container.path(probe).path("httpGet").path("port"));
    }

    private static Stream<JsonNode> stream(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }
}
