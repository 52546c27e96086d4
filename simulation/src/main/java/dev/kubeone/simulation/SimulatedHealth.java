package dev.kubeone.simulation;

import dev.kubeone.model.facts.ComponentFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the output of {@code host-health.sh} for a simulated host. */
final class SimulatedHealth {
    private static final String ETCD = "3.5.24";

    private SimulatedHealth() {}

    static String output(SimulatedWorld world, HostModel model, boolean controlPlane) {
        var lines = new ArrayList<>(List.of("hostname=" + model.hostname()));
        if (model.membership().isPresent()) {
            lines.addAll(List.of("member=true", "version.kubelet=" + model.kubelet(), "kubelet=active"));
        }
        if (controlPlane && model.controlPlane()) {
            lines.add("adminConf=true");
            lines.add("certificate.ca=" + SimulatedKeys.certificate().replaceAll("-----[A-Z ]+-----|\n", ""));
            for (var name : ComponentFacts.OF_KUBERNETES) {
                lines.add("version." + name + "=" + model.controlPlaneVersion());
                lines.add("health." + name + "=HEALTHY");
            }
            lines.addAll(etcd(world, model.membership().orElseThrow()));
        } else if (controlPlane) {
            Stream.concat(ComponentFacts.OF_KUBERNETES.stream(), Stream.of("etcd"))
                    .map(name -> "health.%1$s=UNHEALTHY /etc/kubernetes/manifests/%1$s.yaml is missing".formatted(name))
                    .forEach(lines::add);
        }
        return String.join("\n", lines) + "\n";
    }

    private static List<String> etcd(SimulatedWorld world, HostModel.Membership own) {
        var nodes = world.cluster(own.cluster()).members().stream()
                .filter(member -> member.model().controlPlane())
                .map(ClusterModel.Member::node)
                .toList();
        var members = nodes.stream()
                .map(node -> "{\"ID\":\"%s\",\"name\":\"%s\"}".formatted(id(node), node))
                .collect(Collectors.joining(","));
        return List.of(
                "etcd.health={\"health\":\"true\"}",
                "etcd.members={\"header\":{\"member_id\":\"%s\"},\"members\":[%s]}"
                        .formatted(id(own.config().nodeName()), members),
                "etcd.status={\"version\":\"%s\",\"leader\":\"%s\"}".formatted(ETCD, id(nodes.get(0))));
    }

    private static String id(String node) {
        return Integer.toUnsignedString(node.hashCode());
    }
}
