package dev.kubeone.worker.rehearsal;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.UnlistedNodes;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.ControlPlane;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.messages.RehearsalOrder;
import dev.kubeone.model.plan.RunKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The starting state of a rehearsal: the real cluster if it was fully observed, otherwise an assumed cluster. */
final class InitialState {
    private static final String API_SERVER = "kube-apiserver";

    private final RehearsalOrder order;
    private final KubeOneCluster manifest;
    private final ClusterFacts facts;

    InitialState(RehearsalOrder order) {
        this.order = order;
        this.manifest = order.request().run().manifest();
        this.facts = order.facts();
    }

    /** Returns whether the observed facts are complete enough to plan from. */
    boolean observed() {
        return notObserved().isEmpty();
    }

    /** Returns why the simulation does not start from the state of the real hosts. */
    private Optional<String> notObserved() {
        if (!order.request().from().isEmpty()) {
            return Optional.of("as specified by --from");
        }
        var silent = facts.hosts().stream().filter(host -> !host.reachable()).findFirst();
        if (silent.isPresent()) {
            return Optional.of("assumed, because not every host could be observed ("
                    + silent.get().host() + ": " + silent.get().silence().why() + ")");
        }
        if (!facts.api().reachable() && !facts.api().problem().isEmpty()) {
            return Optional.of("assumed, because the Kubernetes API is unavailable");
        }
        return upgrades() && members().isEmpty()
                ? Optional.of("assumed, because there is no cluster on the hosts yet")
                : Optional.empty();
    }

    /** Describes the simulated cluster. */
    String basis() {
        if (observed()) {
            return "the current state of the hosts";
        }
        return version()
                .map(version ->
                        "a Kubernetes " + version + " cluster, " + notObserved().orElseThrow())
                .orElseGet(() -> "bare hosts, " + notObserved().orElseThrow());
    }

    /** Returns the version at which the simulated cluster is installed, or empty if it starts with bare hosts. */
    Optional<String> version() {
        return observed() ? oldest() : assumed();
    }

    private Optional<String> assumed() {
        var from = order.request().from();
        if (!from.isEmpty()) {
            return Optional.of(from);
        }
        return upgrades() ? Optional.of(oneMinorBelow(manifest.versions().kubernetes())) : Optional.empty();
    }

    private boolean upgrades() {
        return order.request().kind() == RunKind.UPGRADE;
    }

    private static String oneMinorBelow(String wanted) {
        var minor = KubernetesVersion.parse(wanted).orElseThrow().minor() - 1;
        return KubernetesReleases.bundled()
                .newest(minor)
                .orElseThrow(() -> FailureKind.USAGE.error(
                        "rehearse an upgrade to " + wanted,
                        "",
                        "there is no known 1." + minor + " release to start from",
                        "specify the cluster's current version with --from 1.x.y"));
    }

    /**
     * Returns the oldest running version. Simulated hosts are installed at this version, and some are then advanced.
     */
    private Optional<String> oldest() {
        return members().stream()
                .flatMap(host -> Stream.of(
                        host.components().version(API_SERVER), host.software().kubelet()))
                .flatMap(version -> KubernetesVersion.parse(version).stream())
                .min(KubernetesVersion::compareTo)
                .map(KubernetesVersion::toString);
    }

    private List<HostFacts> members() {
        return facts.hosts().stream().filter(host -> host.cluster().complete()).toList();
    }

    /** Returns the manifest with the hosts that are initially in the cluster, including those that the run removes. */
    KubeOneCluster installed() {
        var at = StartingCluster.at(version().orElseThrow(), manifest);
        return observed()
                ? at.withHosts(
                        ControlPlane.of(members(manifest.controlPlane().hosts(), true)),
                        new StaticWorkers(members(manifest.staticWorkers().hosts(), false)))
                : at;
    }

    private List<HostConfig> members(List<HostConfig> listed, boolean controlPlanes) {
        var unlisted = new UnlistedNodes(manifest, facts);
        var nodes = unlisted.nodes().stream()
                .filter(node -> node.controlPlane() == controlPlanes)
                .map(NodeFacts::name)
                .toList();
        return Stream.concat(listed.stream(), unlisted.hosts().stream().filter(host -> nodes.contains(host.hostname())))
                .filter(host -> facts.host(host.displayName())
                        .filter(seen -> seen.cluster().complete())
                        .isPresent())
                .toList();
    }

    /** Advances the simulated hosts to the versions of the real ones. */
    void moveOn(StartingCluster cluster) {
        if (!observed()) {
            return;
        }
        var base = version().orElseThrow();
        for (var host : installed().hosts()) {
            var seen = facts.host(host.displayName()).orElseThrow();
            cluster.move(
                    host,
                    beyond(base, seen.components().version(API_SERVER)),
                    beyond(base, seen.software().kubelet()));
        }
    }

    private static String beyond(String base, String version) {
        return version.equals(base) ? "" : version;
    }
}
