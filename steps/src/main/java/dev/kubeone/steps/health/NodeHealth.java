package dev.kubeone.steps.health;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.health.ClusterHealth.Node;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.health.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Matches the hosts of the manifest with the cluster's Node objects. */
final class NodeHealth {
    private NodeHealth() {}

    /** Returns the hosts in the order of the manifest, followed by all other nodes. */
    static List<Node> of(List<HostReport> hosts, ApiFacts api) {
        var unmatched = new ArrayList<>(api.nodes());
        var nodes = new ArrayList<Node>();
        for (var host : hosts) {
            var found = find(host, unmatched);
            found.ifPresent(unmatched::remove);
            nodes.add(found.map(node -> registered(node, host.name())).orElseGet(() -> withoutNode(host, api)));
        }
        unmatched.forEach(node -> nodes.add(registered(node, "")));
        return nodes;
    }

    private static Optional<NodeFacts> find(HostReport host, List<NodeFacts> nodes) {
        if (host.reachable() && !host.member()) {
            return Optional.empty();
        }
        var name = host.nodeName();
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .or(() -> nodes.stream()
                        .filter(node -> node.addresses().stream().anyMatch(host::hasAddress))
                        .findFirst());
    }

    private static Node registered(NodeFacts node, String host) {
        var condition = node.ready()
                ? new Condition(Health.HEALTHY, node.schedulable() ? "" : "cordoned")
                : Condition.unhealthy("not Ready" + (node.problem().isEmpty() ? "" : ": " + node.problem()));
        return new Node(node.name(), host, node.controlPlane(), node.kubeletVersion(), condition);
    }

    private static Node withoutNode(HostReport host, ApiFacts api) {
        return new Node(host.nodeName(), host.name(), host.controlPlane(), host.version("kubelet"), why(host, api));
    }

    private static Condition why(HostReport host, ApiFacts api) {
        if (!host.reachable()) {
            return HostReport.UNREACHABLE;
        }
        if (!host.member()) {
            return Condition.unhealthy("the host has not joined a cluster");
        }
        if (List.of("inactive", "failed").contains(host.kubeletState())) {
            return Condition.unhealthy("the kubelet is not running");
        }
        return api.reachable()
                ? Condition.unhealthy("the cluster has no Node object for the host")
                : Condition.unknown("the Kubernetes API could not be read");
    }
}
