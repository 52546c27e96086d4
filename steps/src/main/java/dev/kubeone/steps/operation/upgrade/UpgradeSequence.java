package dev.kubeone.steps.operation.upgrade;

import dev.kubeone.model.plan.Part;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.controlplane.CheckComponents;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.drain.DrainNode;
import dev.kubeone.steps.drain.Drained;
import dev.kubeone.steps.drain.UncordonNode;
import dev.kubeone.steps.etcd.SnapshotEtcd;
import dev.kubeone.steps.files.WriteFiles;
import dev.kubeone.steps.index.Features;
import dev.kubeone.steps.kubelet.ConfigureKubelet;
import dev.kubeone.steps.kubelet.RecordFiles;
import dev.kubeone.steps.network.RenewPodRange;
import dev.kubeone.steps.nodes.WorkerGroups;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.operation.SequenceSteps;
import dev.kubeone.steps.operation.patch.Maintenance;
import dev.kubeone.steps.os.InstallPrograms;
import dev.kubeone.steps.packages.ConfigureRepositories;
import dev.kubeone.steps.packages.UpgradeKubeadm;
import dev.kubeone.steps.packages.UpgradeKubelet;
import dev.kubeone.steps.pki.ApproveServingCertificate;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.runtime.InstallContainerd;
import dev.kubeone.steps.sequence.ComponentChecks;
import dev.kubeone.steps.sequence.Drift;
import dev.kubeone.steps.sequence.LeavingHosts;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.versions.UpgradePath;
import dev.kubeone.steps.workloads.BatchGates;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Upgrades a cluster to the manifest's version, then applies the rest of the manifest at that version. */
public final class UpgradeSequence implements Sequence {
    private final SequenceSteps own = new SequenceSteps();
    private final InstallPrograms programs = own.add(new InstallPrograms());
    private final ConfigureRepositories repositories = own.add(new ConfigureRepositories());
    private final UpgradeKubeadm kubeadm = own.add(new UpgradeKubeadm());
    private final RenewPodRange podRange = own.add(new RenewPodRange());
    private final PrefetchUpgrade prefetch = own.add(new PrefetchUpgrade());
    private final SnapshotEtcd snapshot = own.add(new SnapshotEtcd());
    private final KubeadmUpgradeApply upgradeApply = own.add(new KubeadmUpgradeApply());
    private final KubeadmUpgradeNode upgradeNode = own.add(new KubeadmUpgradeNode());
    private final CheckControlPlane gate = own.add(new CheckControlPlane());
    private final DrainNode drain = own.add(new DrainNode());
    private final UpgradeKubelet kubelet = own.add(new UpgradeKubelet());
    private final UncordonNode uncordon = own.add(new UncordonNode());
    private final RecordFiles record = own.add(new RecordFiles());
    private final CheckComponents components = own.add(new CheckComponents());
    private final FindVersion find = own.add(new FindVersion());
    private final BatchGates gates = new BatchGates();
    private final ComponentChecks checks = new ComponentChecks(own);
    private final WriteFiles files = new WriteFiles();
    private final ConfigureKubelet kubeletSettings = new ConfigureKubelet();
    private final ApproveServingCertificate serving = new ApproveServingCertificate();
    private final InstallContainerd containerd = new InstallContainerd();

    /**
     * Runs on all hosts in parallel before anything stops, so that no later step waits for a download and kubeadm's
     * first pod can start.
     */
    private final List<HostStep<?>> fetch = List.of(podRange, programs, repositories, kubeadm, prefetch);

    private final List<HostStep<?>> firstControlPlane = List.of(upgradeApply, gate);
    private final List<HostStep<?>> otherControlPlanes = List.of(upgradeNode, gate);
    private final List<HostStep<?>> reopen = List.of(uncordon, record);
    /** A worker that needs one of these belongs to a batch. */
    private final List<HostStep<?>> moves = List.of(kubelet, uncordon);

    @Override
    public Stream<Step<?>> steps() {
        return Stream.of(Features.steps(), own.stream(), gates.steps(), Maintenance.steps())
                .flatMap(steps -> steps);
    }

    @Override
    public Outline outline(ClusterView view) {
        var outline = new OutlineBuilder(view);
        var picture = move(view, outline);
        new Drift(gate, picture.fixingAll(), outline, true).outline();
        checks.deployed(picture, outline, List.of());
        Maintenance.toPatchIfRequested(view).recordOthers(outline);
        return outline.outline();
    }

    /**
     * Plans each hop of the upgrade path from the facts predicted after the previous hop.
     *
     * @return the predicted view after the last hop
     */
    public ClusterView move(ClusterView view, OutlineBuilder outline) {
        var path = UpgradePath.of(view);
        outline.batchPolicy(WorkerGroups.batchPolicy(view.manifest()));
        gatesHold(view, outline);
        Maintenance.toPatchIfRequested(view).download(outline);
        settings(view, outline);
        find(view, path, outline);
        var picture = view;
        for (var hop : path.hops()) {
            var at = picture.to(hop.version());
            var last = hop.version().equals(view.version());
            outline.at(at, last ? "" : hop.version());
            part(at, hop, path.throughOthers() ? " to " + hop.version() : "", outline);
            picture = new FactsAfter(at, hop).picture();
        }
        outline.at(picture, "");
        return picture;
    }

    /**
     * The new static pods need the manifest's files. kubeadm replaces each kubelet's configuration, so the drop-in file
     * must already have the settings that are to be kept.
     */
    private void settings(ClusterView view, OutlineBuilder outline) {
        var lane = outline.stage("Apply the settings of the hosts").lane("hosts, one by one");
        for (var host : view.hosts()) {
            var steps = new ArrayList<>(files.needed(view, host).stream().toList());
            if (!ConfigureKubelet.lacksCloudFlag(view, host)) {
                kubeletSettings.needed(view, host).ifPresent(step -> {
                    steps.addAll(Drained.around(view, host, kubeletSettings, step));
                    serving.needed(view, host).ifPresent(steps::add);
                });
            }
            steps.forEach(lane::planned);
            if (host.controlPlane() && steps.stream().anyMatch(PlannedStep::mayInterrupt)) {
                lane.planned(gate.planned(view, host, LeavingHosts.members(view), "settings"));
            }
        }
        lane.end().end();
    }

    /** If the path has several hops, checks that each version is available and accepts the hosts' settings. */
    private void find(ClusterView view, UpgradePath path, OutlineBuilder outline) {
        if (!path.throughOthers()) {
            return;
        }
        var stage = outline.stage("Find all versions on the upgrade path: "
                + String.join(
                        ", ", path.hops().stream().map(UpgradePath.Hop::version).toList()));
        for (var host : view.hosts()) {
            var lane = stage.lane(host.name());
            for (var hop : path.hops()) {
                var at = view.to(hop.version());
                outline.at(at, hop.version().equals(view.version()) ? "" : hop.version());
                lane.planned(hop.movesKubelets() ? find.needed(at, host) : find.passing(at, host));
            }
            lane.end();
        }
        stage.end();
    }

    private void part(ClusterView at, UpgradePath.Hop hop, String to, OutlineBuilder outline) {
        fetch(at, hop, outline);
        controlPlane(at, to, outline);
        if (hop.movesKubelets()) {
            kubelets(at, to, outline);
            workers(at, to, outline);
        }
        if (!outline.nothingYet()) {
            outline.stage("Check the cluster" + (to.isEmpty() ? "" : " at " + at.version()))
                    .lane("cluster")
                    .clusterSteps(List.of(components))
                    .end()
                    .end();
        }
    }

    private void fetch(ClusterView view, UpgradePath.Hop hop, OutlineBuilder outline) {
        var where = hop.movesKubelets() ? "all hosts" : "the control planes";
        var stage = outline.stage("Fetch " + view.version() + " on " + where + ", take an etcd snapshot");
        if (hop.movesKubelets()) {
            stage.eachHost(view.hosts(), fetch);
        } else {
            for (var host : view.controlPlanes()) {
                stage.lane(host.name())
                        .hostSteps(List.of(programs, repositories, kubeadm), host)
                        .planned(prefetch.passing(view, host))
                        .end();
            }
        }
        stage.lane("etcd").clusterSteps(List.of(snapshot)).end().end();
    }

    /** Upgrades one node at a time and waits until it is healthy before the next. */
    private void controlPlane(ClusterView view, String to, OutlineBuilder outline) {
        for (var host : view.controlPlanesLeaderFirst()) {
            outline.stage("Upgrade control plane " + host.name() + to)
                    .lane(host.name())
                    .hostSteps(leads(view, host) ? firstControlPlane : otherControlPlanes, host)
                    .end()
                    .end(Part.CONTROL_PLANE);
        }
    }

    /** Runs after all API servers are upgraded, because a kubelet must not be newer than any API server. */
    private void kubelets(ClusterView view, String to, OutlineBuilder outline) {
        for (var host : view.controlPlanesLeaderFirst()) {
            var lane = outline.stage("Upgrade the kubelet of control plane " + host.name() + to)
                    .lane(host.name());
            drained(lane, view, host).planned(gate.afterKubelet(view, host));
            patched(lane, view, host, outline).hostSteps(reopen, host).end().end(Part.CONTROL_PLANE);
        }
    }

    /** Upgrades workers in batches. Each batch starts only when workloads are available again. */
    private void workers(ClusterView view, String to, OutlineBuilder outline) {
        var stage = outline.stage("Upgrade workers" + to);
        for (var host : toMove(view)) {
            var lane = stage.lane(host.name()).hostSteps(List.of(upgradeNode), host);
            drained(lane, view, host);
            patched(lane, view, host, outline).hostSteps(reopen, host).end();
        }
        stage.endInBatches(gates.after(view, "batch"));
    }

    /** A host is patched within the drain for its last kubelet. */
    private static OutlineBuilder.LaneBuilder patched(
            OutlineBuilder.LaneBuilder lane, ClusterView view, HostView host, OutlineBuilder outline) {
        return outline.passes() ? lane : Maintenance.toPatchIfRequested(view).addTo(lane, host);
    }

    /** containerd is upgraded in the node's first drain, because any new kubelet may need that. */
    private OutlineBuilder.LaneBuilder drained(OutlineBuilder.LaneBuilder lane, ClusterView view, HostView host) {
        lane.hostSteps(List.of(drain), host);
        if (kubelet.needed(view, host).isPresent()) {
            lane.once(containerd, host);
        }
        return lane.hostSteps(List.of(kubelet), host);
    }

    private void gatesHold(ClusterView view, OutlineBuilder outline) {
        if (toMove(view).isEmpty()) {
            return;
        }
        outline.stage("Check the manifest's gates before upgrading")
                .lane("gates")
                .planned(gates.before(view))
                .end()
                .end();
    }

    private List<HostView> toMove(ClusterView view) {
        var patch = Maintenance.toPatchIfRequested(view);
        return view.workers().stream()
                .filter(host -> patch.concerns(host)
                        || moves.stream()
                                .anyMatch(step -> step.needed(view, host).isPresent()))
                .toList();
    }

    private static boolean leads(ClusterView view, HostView host) {
        return host.equals(view.controlPlanesLeaderFirst().get(0));
    }
}
