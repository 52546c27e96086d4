package dev.kubeone.steps;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.ComponentFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.facts.HostFacts.Software;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.ControlPlaneComponents;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.manifest.UpgradeGates;
import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The running example cluster, with versions configurable per host. The default target version is 1.34.4. */
public final class UpgradeExample {
    private final Map<String, String> controlPlanes = new TreeMap<>();
    private final Map<String, String> kubelets = new TreeMap<>();
    private final Map<String, String> unfinished = new TreeMap<>();
    private final List<String> silent = new ArrayList<>();
    private Map<String, String> flags = Map.of();
    private Map<String, String> files = Map.of();
    private String encryption = "";
    private NamedFiles named = NamedFiles.NONE;
    private boolean apiReachable = true;
    private final List<String> away = new ArrayList<>();
    private final List<String> deleted = new ArrayList<>();
    private final List<NodeFacts> foreign = new ArrayList<>();
    private List<String> names = List.of();
    private long certificates = ComponentFacts.UNKNOWN;
    private KubeOneCluster manifest = Example.manifest();

    private UpgradeExample() {}

    /** Returns a cluster in which every component on every host runs this version. */
    public static UpgradeExample at(String version) {
        var example = new UpgradeExample();
        List.of("cp-1", "cp-2", "cp-3").forEach(host -> example.controlPlane(host, version));
        List.of("cp-1", "cp-2", "cp-3", "w-1").forEach(host -> example.kubelet(host, version));
        return example;
    }

    public UpgradeExample controlPlane(String host, String version) {
        controlPlanes.put(host, version);
        return this;
    }

    public UpgradeExample kubelet(String host, String version) {
        kubelets.put(host, version);
        return this;
    }

    public UpgradeExample unfinished(String host, String version) {
        unfinished.put(host, version);
        return this;
    }

    /** Marks a host as unreachable. */
    public UpgradeExample silent(String host) {
        silent.add(host);
        return this;
    }

    public UpgradeExample withoutApi() {
        apiReachable = false;
        return this;
    }

    public UpgradeExample notReady(String host) {
        away.add(host);
        return this;
    }

    public UpgradeExample certificatesHold(long seconds) {
        certificates = seconds;
        return this;
    }

    /** Sets the subject alternative names of every API server certificate. */
    public UpgradeExample serverNames(String... held) {
        names = List.of(held);
        return this;
    }

    public UpgradeExample withoutNode(String host) {
        kubelets.remove(host);
        return this;
    }

    /** Marks a member whose Node object was deleted. */
    public UpgradeExample deletedNode(String host) {
        deleted.add(host);
        return this;
    }

    /** Sets the observed feature flags and encryption state of every API server, in addition to its base flags. */
    public UpgradeExample apiServer(Map<String, String> seenFlags, String seenEncryption) {
        flags = new TreeMap<>(
                seenFlags.isEmpty() ? Map.of() : ComponentFlags.wanted(manifest, ComponentFlags.API_SERVER));
        flags.putAll(seenFlags);
        encryption = seenEncryption;
        return this;
    }

    /** Sets the observed file digests on every host, by path. */
    public UpgradeExample files(Map<String, String> digests) {
        files = digests;
        return this;
    }

    /** Sets the files submitted with the manifest. */
    public UpgradeExample brings(NamedFiles files) {
        named = files;
        return this;
    }

    public UpgradeExample etcdVersion(String version) {
        var now = manifest.controlPlaneComponents();
        manifest = manifest.toBuilder()
                .controlPlaneComponents(new ControlPlaneComponents(
                        now.controllerManager(),
                        now.scheduler(),
                        now.apiServer(),
                        new ControlPlaneComponents.Etcd(
                                null, "", "", version, Map.of(), List.of(), List.of(), List.of(), List.of())))
                .build();
        return this;
    }

    public UpgradeExample wants(Features features) {
        manifest = manifest.toBuilder().features(features).build();
        return this;
    }

    /** Sets the manifest's target version and intermediate versions. */
    public UpgradeExample to(String version, String... through) {
        manifest = manifest.toBuilder()
                .versions(new Versions(version))
                .upgrade(UpgradePolicy.DEFAULT.toBuilder()
                        .through(List.of(through))
                        .build())
                .build();
        return this;
    }

    public UpgradeExample withKubeadm() {
        var policy = manifest.upgrade().toBuilder()
                .controlPlane(UpgradePolicy.KUBEADM)
                .build();
        manifest = manifest.toBuilder().upgrade(policy).build();
        return this;
    }

    /** Sets the manifest's upgrade gates. */
    public UpgradeExample gates(UpgradeGates gates) {
        var policy = manifest.upgrade().toBuilder().gates(gates).build();
        manifest = manifest.toBuilder().upgrade(policy).build();
        return this;
    }

    public UpgradeExample secondWorker(String version) {
        var first = manifest.staticWorkers().hosts().get(0);
        manifest = manifest.withHosts(
                manifest.controlPlane(), new StaticWorkers(List.of(first, first.at("w-2", "192.0.2.15", ""))));
        return kubelet("w-2", version);
    }

    public UpgradeExample foreignWorker(String name, String version) {
        foreign.add(node(name, false, version));
        return this;
    }

    public UpgradeExample foreignControlPlane(String name) {
        foreign.add(node(name, true, "1.33.13"));
        return this;
    }

    /** @param budget the value of {@code upgrade.failureBudget} */
    public UpgradeExample failureBudget(String budget) {
        manifest = manifest.toBuilder()
                .upgrade(manifest.upgrade().toBuilder().failureBudget(budget).build())
                .build();
        return this;
    }

    public ClusterView wanted() {
        return wanted(false);
    }

    /** @param removeBinaries whether a reset should also remove the binaries */
    public ClusterView wanted(boolean removeBinaries) {
        var hosts = manifest.hosts().stream()
                .map(host -> facts(Example.bare(host, Example.DEBIAN)))
                .toList();
        var nodes = new ArrayList<NodeFacts>(foreign);
        kubelets.forEach((host, version) -> nodes.add(node(host, controlPlanes.containsKey(host), version)));
        nodes.removeIf(node -> deleted.contains(node.name()));
        var api = ApiFacts.NONE.toBuilder()
                .reachable(true)
                .version(controlPlanes.getOrDefault("cp-1", ""))
                .nodes(nodes)
                .etcdMembers(List.of("cp-1", "cp-2", "cp-3"))
                .build();
        return ClusterView.of(
                new DesiredCluster(
                        manifest,
                        Example.COMPONENTS,
                        FileBundle.EMPTY.with(named),
                        RunOptions.of(new RunKind.ResetOptions(removeBinaries, false, false, false))),
                new ClusterFacts(hosts, apiReachable ? api : ApiFacts.NONE, FormerHosts.NONE),
                OsCatalog.shipped());
    }

    private NodeFacts node(String name, boolean controlPlane, String version) {
        return new NodeFacts(
                name, !away.contains(name), controlPlane, true, version, List.of(), Map.of(), Map.of(), List.of(), "");
    }

    private HostFacts facts(HostFacts bare) {
        var host = bare.host();
        if (silent.contains(host)) {
            return HostFacts.unreachable(
                    host, new Failure(FailureKind.HOST_UNREACHABLE, "look at the host", host, "no route to host", ""));
        }
        var kubelet = kubelets.getOrDefault(host, "1.33.13");
        var versions = new TreeMap<String, String>();
        if (controlPlanes.containsKey(host)) {
            for (var name : List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler")) {
                versions.put(name, controlPlanes.get(host));
            }
            versions.put("etcd", "3.5.24-0");
        }
        return bare.toBuilder()
                .software(new Software("2.2.1", kubelet, kubelet, kubelet, true, List.of(), List.of(), List.of()))
                .cluster(ClusterState.NONE.toBuilder()
                        .adminConf(!versions.isEmpty())
                        .kubeletConf(true)
                        .staticPods(List.copyOf(versions.keySet()))
                        .etcdData(!versions.isEmpty())
                        .owner("demo")
                        .complete(true)
                        .apiHealthy(true)
                        .build())
                .files(files)
                .components(new ComponentFacts(
                        versions,
                        unfinished.getOrDefault(host, ""),
                        "",
                        certificates,
                        0,
                        names,
                        versions.isEmpty() ? Map.of() : flags,
                        encryption,
                        Map.of()))
                .build();
    }
}
