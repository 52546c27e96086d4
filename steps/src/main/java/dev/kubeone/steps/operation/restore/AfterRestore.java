package dev.kubeone.steps.operation.restore;

import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.bundle.BundledComponents;
import dev.kubeone.steps.controlplane.CheckComponents;
import dev.kubeone.steps.dns.RestoreAddons;
import dev.kubeone.steps.endpoint.PreviousEndpoints;
import dev.kubeone.steps.etcd.data.RestartNodeAgents;
import dev.kubeone.steps.index.FeatureIndex;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.kubernetes.KubeadmObject;
import dev.kubeone.steps.network.CheckPodNetwork;
import dev.kubeone.steps.network.RenewPodRange;
import dev.kubeone.steps.nodes.SetNodeMetadata;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.restore.RestorePoint;
import dev.kubeone.steps.restore.RestoredNodes;
import dev.kubeone.steps.restore.UpdateRestoredObjects;
import dev.kubeone.steps.rotation.PublishCa;
import dev.kubeone.steps.rotation.RestartWorkloads;
import dev.kubeone.steps.sequence.AfterOutage;
import dev.kubeone.steps.snapshots.SnapshotObjects;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.versions.VersionGuards;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reconciles restored objects with hosts that have moved on since the backup: their CAs, endpoint, version and Nodes. */
final class AfterRestore {
    private static final RestoreAddons ADDONS = new RestoreAddons();

    private AfterRestore() {}

    static Phase updateObjects() {
        var update = new UpdateRestoredObjects();
        var publish = new PublishCa();
        return Phase.of((view, outline) -> {
            var first = RestorePoint.inPlace(view).get(0);
            outline.stage("Update the restored objects")
                    .lane("cluster")
                    .add(update.planned(view, first, new RestoredNodes(view, point(view)).deleted()))
                    .add(publish.planned(first)
                            .filter(any -> point(view).lineage().otherCas()))
                    .add(Stream.concat(grownPodNetwork(view), notBundled(view))
                            .distinct()
                            .flatMap(name -> applyAgain(view, name))
                            .toList());
        });
    }

    static Phase restartAgents() {
        var restart = new RestartNodeAgents();
        var metadata = new SetNodeMetadata();
        return Phase.of((view, outline) -> {
            var restored = new RestoredNodes(view, point(view));
            var stage = outline.stage("Restart the nodes' agents");
            nodes(view)
                    .forEach(host -> stage.lane(host.name())
                            .add(restart.planned(host))
                            .add(metadata.planned(
                                    host, "the Node is as old as the backup, or new", restored.registers(host))));
        });
    }

    /** flannel's bridge keeps its address when the Node gets another range. */
    static Phase updatePodRanges() {
        var podRange = new RenewPodRange();
        var why = Difference.because("a node that joined after the backup may get a different pod range");
        return Phase.of((view, outline) -> {
            var nodes = nodes(view);
            var flannel = nodes.stream()
                    .filter(host ->
                            "10-flannel.conflist".equals(host.facts().cluster().networkFile()));
            outline.stage("Update the pod network")
                    .eachHost(flannel.toList(), host -> podRange.planned(view, host, why, nodes.size() < 2));
        });
    }

    static Phase updateKubeadmObjects() {
        return Phase.of((view, outline) -> {
            var first = RestorePoint.inPlace(view).get(0);
            var backup = point(view).backup();
            var lane = outline.stage("Update kubeadm's objects").lane("cluster").add(addons(view, first, backup));
            if (followsManifest(view, first) && !backup.kubernetesVersion().equals(view.version())) {
                // kubeadm overwrites the manifest's settings for CoreDNS.
                applyAgain(view, "coredns").forEach(lane::add);
            }
        });
    }

    /** With hosts missing, rollouts cannot finish, and CoreDNS may have no node until the next apply. */
    static Phase awaitRecovery() {
        var workloads = new RestartWorkloads();
        var components = new CheckComponents();
        var network = new CheckPodNetwork();
        var check = Phase.of((view, outline) -> {
            if (point(view).lineage().otherCas()) {
                outline.stage("Restart the system's workloads").lane("cluster").add(workloads.planned(false));
            }
            var stage = outline.stage("Check the cluster");
            stage.lane("cluster").needed(view, List.of(components));
            stage.eachHost(view, view.hosts(), List.of(network));
        });
        var await = AfterOutage.awaitWorkloads(observed -> Optional.of("their pods may restart when the API returns"));
        return Phase.group(check, await).when(view -> view.hosts().stream().allMatch(HostView::member));
    }

    private static RestorePoint point(ClusterView view) {
        return RestorePoint.of(view).orElseThrow();
    }

    private static List<HostView> nodes(ClusterView view) {
        return view.hosts().stream().filter(HostView::member).toList();
    }

    /** The backup's pod network would reject the nodes in the part that was added later. */
    private static Stream<String> grownPodNetwork(ClusterView view) {
        var network = view.manifest().clusterNetwork();
        return point(view).manifest().stream()
                .filter(then -> network.growsFrom(then.clusterNetwork().podSubnets()))
                .flatMap(any -> network.cni().named().stream());
    }

    /** The backup's version of a component could not start without its images. */
    private static Stream<String> notBundled(ClusterView view) {
        var restored = point(view).objects().map(SnapshotObjects::images).orElse(Set.of());
        return view.inspected(BundleContents.class).stream()
                .flatMap(contents -> new BundledComponents(view, contents).otherThan(restored));
    }

    /** Applies a component as in a new cluster. */
    private static Stream<PlannedStep> applyAgain(ClusterView view, String component) {
        var unapplied = view.seeing(new ClusterFacts(view.facts().hosts(), ApiFacts.NONE, FormerHosts.NONE));
        return FeatureIndex.onCluster().stream()
                .flatMap(step -> step.all(unapplied).stream())
                .filter(step -> step.subject().equals(Subject.component(component)));
    }

    /** Whether kubeadm's configuration from the manifest describes the hosts. For an old release, only an upgrade writes it. */
    private static boolean followsManifest(ClusterView view, HostView host) {
        return !VersionGuards.UpgradeFirst.inManifest(view)
                && RestorePoint.inPlace(view).stream()
                        .allMatch(each -> each.facts().components().allAt(view.version()))
                && PreviousEndpoints.on(view, host).isEmpty();
    }

    /**
     * Joins render their static pods from kubeadm's configuration. A backup from before an upgrade also has older addons,
     * and may lack the binding that the API servers' certificates now rely on.
     */
    private static Optional<PlannedStep> addons(ClusterView view, HostView host, Backup backup) {
        var names = new ArrayList<String>();
        var why = new ArrayList<Difference>();
        if (followsManifest(view, host) && backup.kubernetesVersion().equals(view.version())) {
            names.add("kubeadm-config");
            why.add(Difference.because("control planes that join would get the backup's settings"));
        } else if (followsManifest(view, host)) {
            var proxy = view.manifest().clusterNetwork().kubeProxy().skipInstallation() ? "" : " kube-proxy-image";
            names.add("kubeadm-config kubelet-config coredns" + proxy);
            why.add(Difference.of("version of kubeadm's objects", backup.kubernetesVersion(), view.version()));
        }
        if (RestorePoint.inPlace(view).stream().anyMatch(AfterRestore::needsKubeletBinding)) {
            names.add(KubeadmObject.KUBELET_CLIENT.path().replace(' ', '/'));
            why.add(Difference.because("the backup may lack the " + KubeadmObject.KUBELET_CLIENT.path()));
        }
        return names.isEmpty()
                ? Optional.empty()
                : Need.of(ADDONS, host, why)
                        .inputs(new RestoreAddons.Inputs(new KubeadmConfig(view).init(host), String.join(" ", names)))
                        .timeoutSeconds(180)
                        .skippable()
                        .planned();
    }

    private static boolean needsKubeletBinding(HostView host) {
        return KubeadmObject.of(host.facts().components().version("kube-apiserver"))
                .contains(KubeadmObject.KUBELET_CLIENT);
    }
}
