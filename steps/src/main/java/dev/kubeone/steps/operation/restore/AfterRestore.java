package dev.kubeone.steps.operation.restore;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.controlplane.CheckComponents;
import dev.kubeone.steps.dns.RestoreAddons;
import dev.kubeone.steps.endpoint.PreviousEndpoints;
import dev.kubeone.steps.etcd.data.RestartNodeAgents;
import dev.kubeone.steps.index.Features;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.kubernetes.KubeadmObject;
import dev.kubeone.steps.network.CheckPodNetwork;
import dev.kubeone.steps.network.RenewPodRange;
import dev.kubeone.steps.nodes.SetNodeMetadata;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.SequenceSteps;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.restore.RestorePoint;
import dev.kubeone.steps.restore.RestoredNodes;
import dev.kubeone.steps.restore.UpdateRestoredObjects;
import dev.kubeone.steps.rotation.PublishCa;
import dev.kubeone.steps.rotation.RestartWorkloads;
import dev.kubeone.steps.sequence.AfterOutage;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.versions.UpgradeFirst;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reconciles restored objects with hosts that have moved on since the backup: their CAs, endpoint, version and Nodes. */
final class AfterRestore {
    private final SequenceSteps own = new SequenceSteps();
    private final UpdateRestoredObjects update = own.add(new UpdateRestoredObjects());
    private final PublishCa publish = own.add(new PublishCa());
    private final RestartNodeAgents restart = own.add(new RestartNodeAgents());
    private final SetNodeMetadata metadata = own.add(new SetNodeMetadata());
    private final RenewPodRange podRange = own.add(new RenewPodRange());
    private final RestoreAddons addons = own.add(new RestoreAddons());
    private final RestartWorkloads workloads = own.add(new RestartWorkloads());
    private final CheckComponents components = own.add(new CheckComponents());
    private final CheckPodNetwork podNetwork = own.add(new CheckPodNetwork());

    Stream<Step<?>> steps() {
        return own.stream();
    }

    void add(ClusterView view, RestorePoint point, OutlineBuilder outline) {
        var first = RestorePoint.inPlace(view).get(0);
        var restored = new RestoredNodes(view, point);
        var otherCas = point.lineage().otherCas();
        outline.stage("Update the restored objects")
                .lane("cluster")
                .planned(update.planned(view, first, restored.deleted()))
                .planned(publish.planned(first).filter(any -> otherCas))
                .end()
                .end();
        var nodes = view.hosts().stream().filter(HostView::member).toList();
        var restarting = outline.stage("Restart the nodes' agents");
        nodes.forEach(host -> restarting
                .lane(host.name())
                .planned(restart.planned(host))
                .planned(metadata.planned(host, "the Node is as old as the backup, or new", restored.registers(host)))
                .end());
        restarting.end();
        podRanges(view, nodes, outline);
        addons(view, first, point.backup()).ifPresent(step -> {
            var lane = outline.stage("Update kubeadm's objects").lane("cluster").planned(step);
            if (followsManifest(view, first)
                    && !point.backup().kubernetesVersion().equals(view.version())) {
                coreDns(view).forEach(lane::planned);
            }
            lane.end().end();
        });
        // With hosts missing, rollouts cannot finish, and CoreDNS may have no node until the next apply.
        if (nodes.size() == view.hosts().size()) {
            outline.stage("Restart the system's workloads")
                    .lane("cluster")
                    .planned(workloads.planned(false).filter(any -> otherCas))
                    .end()
                    .end();
            outline.stage("Check the cluster")
                    .lane("cluster")
                    .clusterSteps(List.of(components))
                    .end()
                    .eachHost(nodes, List.of(podNetwork))
                    .end();
            AfterOutage.outline(outline, "their pods may restart when the API returns");
        }
    }

    /** flannel's bridge keeps its address when the Node gets another range. */
    private void podRanges(ClusterView view, List<HostView> nodes, OutlineBuilder outline) {
        var why = Difference.because("a node that joined after the backup may get a different pod range");
        var stage = outline.stage("Update the pod network");
        nodes.stream()
                .filter(host ->
                        "10-flannel.conflist".equals(host.facts().cluster().networkFile()))
                .forEach(host -> stage.lane(host.name())
                        .planned(podRange.planned(view, host, why, nodes.size() < 2))
                        .end());
        stage.end();
    }

    /** kubeadm overwrites the manifest's settings for CoreDNS, so they are applied as in a new cluster. */
    private static Stream<PlannedStep> coreDns(ClusterView view) {
        var unapplied = view.seeing(new ClusterFacts(view.facts().hosts(), ApiFacts.NONE));
        return Features.onCluster().stream()
                .flatMap(step -> step.all(unapplied).stream())
                .filter(step -> step.subject().equals(Subject.component("coredns")));
    }

    /** Whether kubeadm's configuration from the manifest describes the hosts. For an old release, only an upgrade writes it. */
    private static boolean followsManifest(ClusterView view, HostView host) {
        return !UpgradeFirst.inManifest(view)
                && RestorePoint.inPlace(view).stream()
                        .allMatch(each -> each.facts().components().allAt(view.version()))
                && PreviousEndpoints.on(view, host).isEmpty();
    }

    /**
     * Joins render their static pods from kubeadm's configuration. A backup from before an upgrade also has older addons,
     * and may lack the binding that the API servers' certificates now rely on.
     */
    private Optional<PlannedStep> addons(ClusterView view, HostView host, Backup backup) {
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
                : Need.of(addons, host, why)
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
