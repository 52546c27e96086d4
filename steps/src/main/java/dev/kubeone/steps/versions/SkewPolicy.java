package dev.kubeone.steps.versions;

import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Enforces the Kubernetes version skew policy for the current state and each version on the upgrade path. API servers
 * must be within one minor release of each other. The controller manager and scheduler must not be newer than their API
 * server, or more than one minor release older than any. Kubelets must not be newer than any API server, or more than
 * three minor releases older.
 */
public final class SkewPolicy implements Guard {
    private static final int MOST_BETWEEN_API_SERVERS = 1;
    private static final int MOST_BEHIND_CONTROL_PLANE = 1;
    private static final int MOST_BEHIND_KUBELET = UpgradePath.KUBELET_MAY_BE_BEHIND;

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var apiServers = RunningComponent.apiServers(view);
        if (apiServers.isEmpty()) {
            return List.of();
        }
        var blockers = new ArrayList<Blocker>();
        var oldest = apiServers.stream()
                .min(Comparator.comparing(RunningComponent::version))
                .orElseThrow();
        var newest = apiServers.stream()
                .max(Comparator.comparing(RunningComponent::version))
                .orElseThrow();
        if (newest.version().minorsAheadOf(oldest.version()) > MOST_BETWEEN_API_SERVERS) {
            blockers.add(blocker(
                    newest,
                    newest + " and " + oldest + " are more than one minor release apart",
                    "upgrade the older one first, one minor release at a time"));
        }
        RunningComponent.of(view).stream()
                .filter(component -> !component.name().equals(RunningComponent.API_SERVER))
                .forEach(component ->
                        beside(component, asks(component, apiServers).orElse(oldest), newest, blockers));
        var path = UpgradePath.of(view);
        way(path, view, oldest, blockers);
        onTheWay(path, view, newest, blockers);
        return blockers;
    }

    /** With kubeadm, the controller manager and scheduler use the local API server. A kubelet may use any. */
    private static Optional<RunningComponent> asks(RunningComponent component, List<RunningComponent> apiServers) {
        return apiServers.stream()
                .filter(server -> !component.name().equals(RunningComponent.KUBELET)
                        && server.where().equals(component.where()))
                .findFirst();
    }

    private void beside(
            RunningComponent component, RunningComponent server, RunningComponent newest, List<Blocker> blockers) {
        if (component.version().minorsAheadOf(server.version()) > 0) {
            blockers.add(blocker(
                    component,
                    component + " is newer than " + server,
                    component.name().equals(RunningComponent.KUBELET)
                            ? "a kubelet must not be newer than an API server, but a package update upgrades one that is not held."
                                    + " Set versions.kubernetes: " + server.version()
                                    + " in the manifest, run kubeone-client reconcile --fix packages -m FILE, then upgrade"
                            : "a component must not be newer than an API server; upgrade that API server, or downgrade the"
                                    + " component"));
        }
        var most = component.name().equals(RunningComponent.KUBELET) ? MOST_BEHIND_KUBELET : MOST_BEHIND_CONTROL_PLANE;
        if (newest.version().minorsAheadOf(component.version()) > most) {
            blockers.add(blocker(
                    component,
                    component + " is more than " + most + " minor release" + (most == 1 ? "" : "s") + " older than "
                            + newest,
                    "upgrade it first"));
        }
    }

    /** kubeadm upgrades one minor release at a time, so each intermediate release needs a known version. */
    private void way(UpgradePath path, ClusterView view, RunningComponent oldest, List<Blocker> blockers) {
        path.unknown().stream()
                .map(minor -> blocker(
                        oldest,
                        oldest + " cannot be upgraded to " + view.version()
                                + ": kubeadm cannot skip a minor release, and this"
                                + " build cannot upgrade to 1." + minor,
                        "upgrade to 1." + minor + " first, with kubeadm"))
                .forEach(blockers::add);
    }

    /** Checks each hop. Kubelets on the manifest's hosts are upgraded along the path; other kubelets are not. */
    private void onTheWay(UpgradePath path, ClusterView view, RunningComponent newest, List<Blocker> blockers) {
        var ours = view.servingHosts().stream().map(HostView::nodeName).toList();
        RunningComponent.of(view).stream()
                .filter(component -> component.name().equals(RunningComponent.KUBELET))
                .filter(component -> newest.version().minorsAheadOf(component.version()) <= MOST_BEHIND_KUBELET)
                .forEach(component -> leftBehind(path, component, ours.contains(component.where()))
                        .map(version -> blocker(
                                component,
                                component + " would be more than " + MOST_BEHIND_KUBELET
                                        + " minor releases older than the API servers at " + version,
                                "upgrade it first"))
                        .ifPresent(blockers::add));
    }

    /** Returns the first version on the path that is too new for a kubelet. */
    private static Optional<KubernetesVersion> leftBehind(UpgradePath path, RunningComponent kubelet, boolean moves) {
        var at = kubelet.version();
        for (var hop : path.hops()) {
            var version = KubernetesVersion.parse(hop.version()).orElseThrow();
            if (version.minorsAheadOf(at) > MOST_BEHIND_KUBELET) {
                return Optional.of(version);
            }
            at = moves && hop.movesKubelets() ? version : at;
        }
        return Optional.empty();
    }

    /** Lists the intermediate versions, which the manifest may not mention. */
    @Override
    public List<String> warnings(ClusterView view) {
        var path = UpgradePath.of(view);
        if (!path.throughOthers()) {
            return List.of();
        }
        var all = path.hops().stream().map(UpgradePath.Hop::version).toList();
        var kubelets = path.hops().stream()
                .filter(UpgradePath.Hop::movesKubelets)
                .map(UpgradePath.Hop::version)
                .toList();
        return List.of("the control plane is upgraded through " + String.join(", ", all) + "; kubelets are upgraded to "
                + String.join(", ", kubelets));
    }

    private Blocker blocker(RunningComponent at, String why, String next) {
        return blocker(at.where(), why, next);
    }
}
