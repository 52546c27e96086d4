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
        var joins = view.controlPlanes().stream().anyMatch(host -> host.facts().reachable() && !host.member());
        if (!joins) {
            return List.of();
        }
        var cluster = EtcdCluster.current(view);
        var lost = cluster.isPresent() ? down(view, cluster.get()) : silentNodes(view);
        return lost.map(name -> blocker(
                        name,
                        "its etcd member does not respond, so no other control plane can join",
                        "start its host; if it is permanently lost, remove it from the manifest and run:"
                                + " kubeone-client apply --remove-hosts"))
                .toList();
    }

    /** A join cleans up the member of its own unfinished attempt. */
    private static Stream<String> down(ClusterView view, EtcdCluster cluster) {
        var unfinished = view.controlPlanes().stream()
                .filter(host -> !host.member() && host.facts().cluster().etcdData())
                .flatMap(host -> cluster.member(host).stream())
                .toList();
        return cluster.members().stream()
                .filter(member -> !cluster.isUp(member) && !unfinished.contains(member))
                .map(EtcdCheck.Member::displayName);
    }

    /** For a cluster whose members could not be queried. */
    private static Stream<String> silentNodes(ClusterView view) {
        var api = view.facts().api();
        // A node stays Ready in the API for almost a minute after its host stops responding.
        var silent = Stream.concat(view.controlPlanes().stream(), view.leaving().stream())
                .filter(host -> !host.facts().reachable() && host.node() != null)
                .map(HostView::nodeName)
                .toList();
        return api.nodes().stream()
                .filter(node -> node.controlPlane()
                        && (silent.contains(node.name())
                                || (!node.ready() && !api.etcdMembers().contains(node.name()))))
                .map(NodeFacts::name);
    }
}
