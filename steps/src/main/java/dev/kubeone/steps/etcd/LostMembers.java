package dev.kubeone.steps.etcd;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.stream.Stream;

/**
 * Blocks a control plane join while an etcd member does not respond, because kubeadm would time out waiting for that
 * member.
 */
public final class LostMembers implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var api = view.facts().api();
        var joins = view.controlPlanes().stream().anyMatch(host -> host.facts().reachable() && !host.member());
        if (!joins || !api.reachable()) {
            return List.of();
        }
        // A node stays Ready in the API for almost a minute after its host stops responding.
        var silent = Stream.concat(view.controlPlanes().stream(), view.leaving().stream())
                .filter(host -> !host.facts().reachable() && host.node() != null)
                .map(HostView::nodeName)
                .toList();
        var lost = api.nodes().stream()
                .filter(node -> node.controlPlane()
                        && (silent.contains(node.name())
                                || (!node.ready() && !api.etcdMembers().contains(node.name()))))
                .map(NodeFacts::name)
                .toList();
        var running =
                api.etcdMembers().stream().filter(name -> !lost.contains(name)).findFirst();
        return lost.stream()
                .map(name -> blocker(
                        name,
                        "its etcd member does not respond, so kubeadm cannot join another control plane",
                        "start its host; if it is permanently lost, remove the member and the node: run "
                                + EtcdCheck.etcdctl(running.orElse("NODE"))
                                + " member list, then the same command with member remove ID, then"
                                + " kubectl delete node " + name))
                .toList();
    }
}
