package dev.kubeone.steps.restore;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.nodes.SetNodeMetadata;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.snapshots.SnapshotObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Compares the Nodes in a backup with the hosts and Nodes that the cluster has now. */
public final class RestoredNodes {
    private final ClusterView view;
    private final RestorePoint point;
    private final Map<String, SnapshotObjects.Node> restored = new TreeMap<>();
    private final Set<String> current = new TreeSet<>();

    public RestoredNodes(ClusterView view, RestorePoint point) {
        this.view = view;
        this.point = point;
        point.objects().ifPresent(objects -> objects.nodes().forEach(node -> restored.put(node.name(), node)));
        view.hosts().stream().filter(HostView::member).forEach(host -> current.add(host.nodeName()));
        view.facts().api().nodes().forEach(node -> current.add(node.name()));
    }

    /** Whether the host's kubelet has to register a new Node. */
    public boolean registers(HostView host) {
        return lacks(host.nodeName());
    }

    private boolean lacks(String node) {
        return point.objects().isPresent() && !restored.containsKey(node);
    }

    /**
     * The Nodes that the restore deletes. In place, that takes an API that shows them as deleted. Machines are left to their
     * controllers.
     */
    public List<String> deleted() {
        var names = new TreeSet<String>();
        restored.values().stream().filter(node -> !node.maybeMachine()).forEach(node -> names.add(node.name()));
        if (RestorePoint.inPlace(view).isEmpty()) {
            // These are not machines, even if their Nodes cannot be read.
            Stream.concat(
                            view.hosts().stream().map(HostView::nodeName),
                            point.manifest().stream()
                                    .flatMap(manifest -> manifest.hosts().stream())
                                    .map(HostConfig::hostname))
                    .filter(name -> !name.isEmpty() && !lacks(name))
                    .forEach(names::add);
        } else if (!view.facts().api().reachable() || !point.lineage().continuous()) {
            return List.of();
        }
        names.removeAll(current);
        return List.copyOf(names);
    }

    /** The Nodes that stay although nothing is known to run them. */
    private List<String> unconfirmed() {
        var names = new TreeSet<>(restored.keySet());
        names.removeAll(current);
        deleted().forEach(names::remove);
        view.hosts().forEach(host -> names.remove(host.nodeName()));
        return List.copyOf(names);
    }

    public List<String> notes() {
        var hosts = view.hosts().stream().map(HostView::nodeName).toList();
        var absent = current.stream().filter(this::lacks).toList();
        return Stream.of(
                        note(
                                "these nodes return with the backup but no longer exist, so their Nodes and pods are deleted",
                                deleted()),
                        note(
                                "these nodes return with the backup and are not in the manifest; run kubectl delete node for those that no longer exist",
                                unconfirmed()),
                        note(
                                "these nodes are not in the backup; they lose their Node and pods, and register again with only the manifest's labels, annotations and taints",
                                absent.stream().filter(hosts::contains).toList()),
                        note(
                                "these nodes are in neither the backup nor the manifest; they lose their Node, labels and pods, and register again when you restart their kubelet",
                                absent.stream()
                                        .filter(name -> !hosts.contains(name))
                                        .toList()),
                        note("these nodes lose labels that were set after the backup", lostLabels()))
                .flatMap(Optional::stream)
                .toList();
    }

    /** The kubelet and the restore set some labels again. */
    private List<String> lostLabels() {
        var found = new ArrayList<String>();
        for (var node : view.facts().api().nodes()) {
            var before = Optional.ofNullable(restored.get(node.name()))
                    .map(SnapshotObjects.Node::labels)
                    .orElse(Map.of());
            var lost = new TreeMap<>(node.labels());
            lost.entrySet().removeAll(before.entrySet());
            lost.keySet().removeIf(label -> label.matches("(beta\\.)?kubernetes\\.io/(arch|os|hostname)"));
            view.hosts().stream()
                    .filter(host -> host.nodeName().equals(node.name()))
                    .forEach(host -> lost.keySet()
                            .removeAll(SetNodeMetadata.labels(host, registers(host))
                                    .keySet()));
            if (!lost.isEmpty() && (lacks(node.name()) || !before.isEmpty())) {
                found.add(node.name() + " (" + String.join(", ", lost.keySet()) + ")");
            }
        }
        return found;
    }

    private static Optional<String> note(String text, List<String> names) {
        return names.isEmpty() ? Optional.empty() : Optional.of(text + ": " + RestoreLoss.listed(names));
    }
}
