package dev.kubeone.steps.nodes;

import dev.kubeone.model.messages.HostSelection;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.HashMap;
import java.util.List;

/**
 * Applies the {@link HostSelection} of a request, and refuses one that is mistyped.
 *
 * @param onlyWorkers whether the run changes every control plane, regardless of the selection
 */
public record SelectedHosts(boolean onlyWorkers) implements Guard {
    /** The labels of the Node count, and those in the manifest that it does not have yet. */
    public static boolean includes(ClusterView view, HostView host) {
        var labels = new HashMap<>(host.config().labels());
        if (host.node() != null) {
            labels.putAll(host.node().labels());
        }
        return view.options(HostSelection.class).includes(host.config(), labels);
    }

    /** Omits the workers that are not selected. Gates need all control planes. */
    public static ClusterView narrowed(ClusterView view) {
        return view.options(HostSelection.class).all()
                ? view
                : view.only(view.servingHosts().stream()
                        .filter(host -> host.controlPlane() || includes(view, host))
                        .toList());
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var selection = view.options(HostSelection.class);
        var unknown = selection.hosts().stream()
                .filter(name -> !view.manifest().hasHost(name))
                .map(name -> blocker(
                        "",
                        "no host in the manifest is called " + name,
                        "pass hostnames or addresses from the manifest"))
                .toList();
        if (!unknown.isEmpty()
                || selection.all()
                || view.servingHosts().stream().anyMatch(host -> includes(view, host))) {
            return unknown;
        }
        return List.of(blocker(
                "",
                "no available host matches the selection",
                "check the labels and the state of the nodes: kubectl get nodes --show-labels"));
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return onlyWorkers && !view.options(HostSelection.class).all()
                ? List.of(
                        "all control planes are upgraded, but only the selected workers; a later start-upgrade or apply upgrades the others")
                : List.of();
    }
}
