package dev.kubeone.steps.etcd;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.stream.Stream;

/** kubeadm lets no control plane join while a member of etcd does not answer: it would wait for it in vain. */
public final class LostMembers implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var api = view.facts().api();
        var joins = view.controlPlanes().stream().anyMatch(host -> host.facts().reachable() && !host.member());
        if (!joins || !api.reachable()) {
            return List.of();
        }
        // The API takes a node for Ready until its host has been silent for most of a minute.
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
                        "its etcd member does not answer, and kubeadm lets no control plane join beside it",
                        "start its host; if it is gone for good, remove the member and the node: "
                                + EtcdCheck.etcdctl(running.orElse("NODE"))
                                + " member list, the same with member remove ID, and"
                                + " kubectl delete node " + name))
                .toList();
    }
}
