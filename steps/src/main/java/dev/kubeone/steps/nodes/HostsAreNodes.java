package dev.kubeone.steps.nodes;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that every host in the manifest is a node, and that every control plane node is in the manifest.
 *
 * @param joins whether the same run joins the hosts that are not nodes yet
 */
public record HostsAreNodes(boolean joins) implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        if (!view.facts().api().reachable()) {
            return List.of();
        }
        var hosts = view.servingHosts().stream().map(HostView::nodeName).collect(Collectors.toSet());
        var missing = view.servingHosts().stream()
                .filter(host -> host.facts().reachable() && host.node() == null)
                .filter(host -> host.member() || !joins)
                .map(host -> host.member()
                        ? deleted(host)
                        : blocker(
                                host.name(),
                                "the host is not a node of the cluster",
                                "run kubeone-client apply to upgrade the cluster and add the host, or first finish the installation at the current version:"
                                        + " kubeone-client start-install"));
        var foreign = view.facts().api().nodes().stream()
                .filter(NodeFacts::controlPlane)
                .filter(node -> !hosts.contains(node.name()))
                .map(
                        node -> blocker(
                                node.name(),
                                "the control plane node is not in the manifest",
                                "add it to the manifest or remove it from the cluster; otherwise it remains at the old version"));
        return Stream.concat(missing, foreign).toList();
    }

    private Blocker deleted(HostView host) {
        return blocker(
                host.name(),
                "its Node object " + host.nodeName() + " was deleted",
                "run kubeone-client reconcile --fix labels to register it again, then upgrade");
    }

    /** Unmanaged worker nodes are not upgraded. */
    @Override
    public List<String> warnings(ClusterView view) {
        var hosts = view.servingHosts().stream().map(HostView::nodeName).collect(Collectors.toSet());
        return view.facts().api().nodes().stream()
                .filter(node -> !node.controlPlane() && !hosts.contains(node.name()))
                .filter(node -> !view.unlisted().listed(node)) // skips the nodes of quarantined hosts
                .map(node -> "node " + node.name() + " is not in the manifest and remains at " + node.kubeletVersion())
                .toList();
    }
}
