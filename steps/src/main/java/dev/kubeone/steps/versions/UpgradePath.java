package dev.kubeone.steps.versions;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.plan.ClusterView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The versions through which the control plane is upgraded, and those at which kubelets are upgraded too.
 *
 * <p>kubeadm cannot skip a minor release (kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade).
 * Kubelets can skip releases and may be three minor releases older than the API servers
 * (kubernetes.io/releases/version-skew-policy). kubeadm allows the same skew
 * (kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm, "kubeadm's skew against the
 * kubelet"). Kubelets are therefore upgraded at the last hop, and earlier only if the next hop would exceed that skew.
 *
 * @param hops in order; the last is the target version
 * @param unknown intermediate minor releases with no known version; any such release blocks the upgrade
 */
public record UpgradePath(List<Hop> hops, List<Integer> unknown) {
    /** How many minor releases older than an API server a kubelet may be. */
    public static final int KUBELET_MAY_BE_BEHIND = 3;

    private static final String API_SERVER = "kube-apiserver";

    public UpgradePath {
        hops = List.copyOf(hops);
        unknown = List.copyOf(unknown);
    }

    /** One control plane version, and whether kubelets are upgraded to it. */
    public record Hop(String version, boolean movesKubelets) {}

    public boolean throughOthers() {
        return hops.size() > 1;
    }

    public static UpgradePath of(ClusterView view) {
        var target = KubernetesVersion.parse(view.version()).orElseThrow();
        var between = oldestMinor(view)
                .map(from -> IntStream.range(from + 1, target.minor()).boxed().toList())
                .orElse(List.of());
        var versions = new ArrayList<KubernetesVersion>();
        var unknown = new ArrayList<Integer>();
        for (var minor : between) {
            intermediate(view, minor).ifPresentOrElse(versions::add, () -> unknown.add(minor));
        }
        versions.add(target);
        return new UpgradePath(hops(versions, oldestKubelet(view)), unknown);
    }

    private static List<Hop> hops(List<KubernetesVersion> versions, Optional<Integer> oldestKubelet) {
        var kubelet = oldestKubelet.orElse(Integer.MAX_VALUE);
        var hops = new ArrayList<Hop>();
        for (var n = 0; n < versions.size(); n++) {
            var version = versions.get(n);
            var last = n == versions.size() - 1;
            var moves = last || versions.get(n + 1).minor() - kubelet > KUBELET_MAY_BE_BEHIND;
            kubelet = moves ? version.minor() : kubelet;
            hops.add(new Hop(version.toString(), moves));
        }
        return hops;
    }

    /** Returns the starting minor release. An upgrade that is unfinished on any host is repeated. */
    private static Optional<Integer> oldestMinor(ClusterView view) {
        return view.controlPlanes().stream()
                .flatMap(host -> {
                    var components = host.facts().components();
                    var runs = KubernetesVersion.parse(components.version(API_SERVER))
                            .map(KubernetesVersion::minor);
                    var begun = KubernetesVersion.parse(components.unfinished()).map(version -> version.minor() - 1);
                    return Stream.of(runs, begun).flatMap(Optional::stream);
                })
                .min(Comparator.naturalOrder());
    }

    private static Optional<Integer> oldestKubelet(ClusterView view) {
        return view.servingHosts().stream()
                .flatMap(host -> Stream.of(
                        host.facts().software().kubelet(),
                        host.node() == null ? "" : host.node().kubeletVersion()))
                .flatMap(version -> KubernetesVersion.parse(version).stream())
                .map(KubernetesVersion::minor)
                .min(Comparator.naturalOrder());
    }

    /**
     * Returns the version for an intermediate release: from the manifest, or else the latest known, but never older
     * than a running one.
     */
    private static Optional<KubernetesVersion> intermediate(ClusterView view, int minor) {
        if (KubernetesReleases.bundled().newest(minor - 1).isEmpty()) {
            // The oldest known release is only a starting point.
            return Optional.empty();
        }
        var seen = view.controlPlanes().stream()
                .map(host -> host.facts().components())
                .flatMap(components -> Stream.of(components.version(API_SERVER), components.unfinished()))
                .flatMap(version -> KubernetesVersion.parse(version).stream())
                .filter(version -> version.minor() == minor);
        return Stream.concat(named(view.manifest(), minor).stream(), seen).max(Comparator.naturalOrder());
    }

    /** Returns the version through which an upgrade passes, unless the cluster runs a newer one of that release. */
    public static Optional<KubernetesVersion> named(KubeOneCluster manifest, int minor) {
        return manifest.upgrade().through().stream()
                .flatMap(version -> KubernetesVersion.parse(version).stream())
                .filter(version -> version.minor() == minor)
                .findFirst()
                .or(() -> KubernetesReleases.bundled().newest(minor).flatMap(KubernetesVersion::parse));
    }
}
