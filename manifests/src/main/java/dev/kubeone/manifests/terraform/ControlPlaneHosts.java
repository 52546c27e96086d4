package dev.kubeone.manifests.terraform;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.Trees;
import dev.kubeone.manifests.schema.YamlPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;

/** Applies the group-level control plane attributes, which select the leader and allow regular pods. */
final class ControlPlaneHosts {
    private ControlPlaneHosts() {}

    static List<Node> marked(List<Node> hosts, Attributes group, Diagnostics diagnostics) {
        List<Node> marked = new ArrayList<>(hosts);
        group.get("leader_ip").ifPresent(leader -> lead(marked, leader, group.path(), diagnostics));
        group.get("untaint").ifPresent(value -> untaint(marked, value, group.path(), diagnostics));
        return marked;
    }

    private static void lead(List<Node> hosts, Node leader, YamlPath path, Diagnostics diagnostics) {
        String address = Trees.textOf(leader);
        boolean found = false;
        for (int i = 0; i < hosts.size() && !found; i++) {
            found = is(hosts.get(i), "publicAddress", address) || is(hosts.get(i), "privateAddress", address);
            if (found) {
                Node yes = Trees.scalar(Tag.BOOL, "true", leader.getStartMark());
                hosts.set(i, Trees.put(hosts.get(i), List.of("isLeader"), yes));
            }
        }
        if (!found) {
            diagnostics.warning(
                    path.child("leader_ip"),
                    leader,
                    "does not match any control plane address; the first control plane is used as the leader");
        }
    }

    private static boolean is(Node host, String field, String address) {
        Optional<Node> value = Trees.get(host, field);
        return value.map(Trees::textOf).filter(address::equals).isPresent();
    }

    private static void untaint(List<Node> hosts, Node value, YamlPath path, Diagnostics diagnostics) {
        if (!Tag.BOOL.equals(value.getTag())) {
            diagnostics.problem(
                    path.child("untaint"), value, "expected true or false, got " + Attributes.found(value), "");
        } else if (Trees.textOf(value).equals("true")) {
            Node none = Trees.list(List.of(), value.getStartMark());
            hosts.replaceAll(host -> Trees.put(host, List.of("taints"), none));
        }
    }
}
