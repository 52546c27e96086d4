package dev.kubeone.steps.operation.upgrade;

import dev.kubeone.model.plan.Part;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.bundle.BundlePhases;
import dev.kubeone.steps.controlplane.CheckComponents;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.drain.DrainNode;
import dev.kubeone.steps.drain.Drained;
import dev.kubeone.steps.drain.UncordonNode;
import dev.kubeone.steps.files.WriteFiles;
import dev.kubeone.steps.kubelet.ConfigureKubelet;
import dev.kubeone.steps.kubelet.RecordFiles;
import dev.kubeone.steps.network.RenewPodRange;
import dev.kubeone.steps.nodes.WorkerGroups;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.OutlineBuilder.LaneBuilder;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.operation.Release;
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
import dev.kubeone.steps.sequence.MachineStages;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.versions.UpgradePath;
import dev.kubeone.steps.workloads.BatchGates;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Upgrades a cluster to the manifest's version, then applies the rest of the manifest at that version. */
public final class UpgradePhases {
    private static final BatchGates GATES = new BatchGates();
    private static final CheckControlPlane GATE = new CheckControlPlane();
    private static final KubeadmUpgradeNode UPGRADE_NODE = new KubeadmUpgradeNode();
    private static final DrainNode DRAIN = new DrainNode();
    private static final InstallContainerd CONTAINERD = new InstallContainerd();
    private static final UpgradeKubelet KUBELET = new UpgradeKubelet();
    private static final UncordonNode UNCORDON = new UncordonNode();
    private static final RecordFiles RECORD = new RecordFiles();

    private UpgradePhases() {}

    static Phase all() {
        return Phase.group(
                Drift.fixEveryKind(),
                BundlePhases.pushBundle(),
                upgradeNodes(),
                Drift.configureNodes(observed -> true),
                Drift.protectEtcd(),
                Drift.reconcileAddons(),
                MachineStages.rollOutMachines(),
                ComponentChecks.checkDeployed(),
                BundlePhases.pruneBundle(),
                Maintenance.recordOtherHosts(Maintenance::toPatchIfRequested));
    }

    public static Phase upgradeNodes() {
        return Phase.group(
                checkGates(),
                Maintenance.downloadUpdates(Maintenance::toPatchIfRequested),
                applyHostSettings(),
                findAllReleases(),
                forEachRelease(
                        fetchAndBackUp(),
                        upgradeControlPlanes(),
                        upgradeTheirKubelets(),
                        upgradeWorkers(),
                        checkCluster()));
    }

    /** Plans each release from the facts that are predicted after the previous one. */
    private static Phase forEachRelease(Phase... phases) {
        var toRelease = Phase.group(phases);
        return (view, target, outline) -> {
            var predicted = view;
            for (var release : releases(view)) {
                predicted = new FactsAfter(toRelease.plan(predicted.to(release.version()), release, outline), release)
                        .view();
            }
            return predicted;
        };
    }

    private static List<Release> releases(ClusterView view) {
        var path = UpgradePath.of(view);
        return path.hops().stream()
                .map(hop -> new Release(
                        hop.version(),
                        !hop.version().equals(view.version()),
                        hop.movesKubelets(),
                        path.throughOthers()))
                .toList();
    }

    private static Phase checkGates() {
        return Phase.of((view, outline) -> outline.stage("Check the manifest's gates before upgrading")
                        .lane("gates")
                        .add(GATES.before(view)))
                .when(view -> !workersInBatches(view).isEmpty());
    }

    /**
     * The new static pods need the manifest's files. kubeadm replaces each kubelet's configuration, so the drop-in file
     * must already have the settings that are to be kept.
     */
    private static Phase applyHostSettings() {
        var files = new WriteFiles();
        var settings = new ConfigureKubelet();
        var serving = new ApproveServingCertificate();
        return Phase.of((view, outline) -> {
            var lane = outline.stage("Apply the settings of the hosts").lane("hosts, one by one");
            for (var host : view.servingHosts()) {
                var steps = new ArrayList<>(files.needed(view, host).stream().toList());
                if (!ConfigureKubelet.lacksCloudFlag(view, host)) {
                    settings.needed(view, host).ifPresent(step -> {
                        steps.addAll(Drained.withDrainIfNeeded(view, host, settings, step));
                        serving.needed(view, host).ifPresent(steps::add);
                    });
                }
                lane.add(steps);
                if (host.controlPlane() && steps.stream().anyMatch(PlannedStep::mayInterrupt)) {
                    lane.add(GATE.planned(view, host, LeavingHosts.members(view), "settings"));
                }
            }
        });
    }

    /** On a path of several releases, checks that each is available and accepts the hosts' settings. */
    private static Phase findAllReleases() {
        var find = new FindVersion();
        return Phase.of((view, outline) -> {
                    var releases = releases(view);
                    var versions = releases.stream().map(Release::version).collect(Collectors.joining(", "));
                    var stage = outline.stage("Find all versions on the upgrade path: " + versions);
                    for (var host : view.servingHosts()) {
                        var lane = stage.lane(host.name());
                        for (var release : releases) {
                            var at = view.to(release.version());
                            var step =
                                    release.upgradesKubelets() ? find.needed(at, host) : find.forControlPlane(at, host);
                            lane.add(step.map(release::label));
                        }
                    }
                })
                .when(view -> UpgradePath.of(view).throughOthers());
    }

    /** Runs in parallel before anything stops, so that no later step waits for a download and kubeadm's first pod can start. */
    private static Phase fetchAndBackUp() {
        var podRange = new RenewPodRange();
        List<HostStep<?>> kubeadm = List.of(new InstallPrograms(), new ConfigureRepositories(), new UpgradeKubeadm());
        var prefetch = new PrefetchUpgrade();
        var backup = List.of(new TakeBackup());
        return Phase.of((view, release, outline) -> {
                    var all = release.upgradesKubelets();
                    var where = all ? "all hosts" : "the control planes";
                    var stage = outline.stage(
                            "Fetch " + release.version() + " on " + where + ", back up the cluster", release);
                    for (var host : all ? view.servingHosts() : view.controlPlanes()) {
                        var lane = stage.lane(host.name());
                        if (all) {
                            lane.needed(view, host, List.of(podRange))
                                    .needed(view, host, kubeadm)
                                    .needed(view, host, List.of(prefetch));
                        } else {
                            lane.needed(view, host, kubeadm).add(prefetch.forControlPlane(view, host));
                        }
                    }
                    stage.lane("etcd").needed(view, backup);
                })
                .sharingSteps();
    }

    /** Upgrades one node at a time and waits until it is healthy before the next. */
    private static Phase upgradeControlPlanes() {
        var upgradeFirst = new KubeadmUpgradeApply();
        return Phase.of((view, release, outline) -> {
            var hosts = view.controlPlanesLeaderFirst();
            for (var host : hosts) {
                controlPlaneLane("Upgrade control plane ", host, release, outline)
                        .needed(view, host, List.of(host.equals(hosts.get(0)) ? upgradeFirst : UPGRADE_NODE, GATE));
            }
        });
    }

    /** Runs after all API servers are upgraded, because a kubelet must not be newer than any API server. */
    private static Phase upgradeTheirKubelets() {
        return kubeletPhase((view, release, outline) -> {
            var patch = Maintenance.toPatchIfRequested(view);
            for (var host : release.upgradesKubelets() ? view.controlPlanesLeaderFirst() : List.<HostView>of()) {
                var lane = controlPlaneLane("Upgrade the kubelet of control plane ", host, release, outline);
                drainAndUpgrade(lane, view, host).add(GATE.afterKubelet(view, host));
                patchAndUncordon(lane, patch, release, host);
            }
        });
    }

    /** Each batch starts only when workloads are available again. */
    private static Phase upgradeWorkers() {
        return kubeletPhase((view, release, outline) -> {
            var patch = Maintenance.toPatchIfRequested(view);
            var stage = outline.stage(release.title("Upgrade workers", "to"), release)
                    .inBatches(WorkerGroups.batchPolicy(view.manifest()), GATES.after(view, "batch"));
            for (var host : release.upgradesKubelets() ? workersInBatches(view) : List.<HostView>of()) {
                var lane = stage.lane(host.name()).needed(view, host, List.of(UPGRADE_NODE));
                patchAndUncordon(drainAndUpgrade(lane, view, host), patch, release, host);
            }
        });
    }

    private static Phase checkCluster() {
        var components = List.of(new CheckComponents());
        return Phase.of((view, release, outline) -> {
            if (!outline.isEmpty()) {
                outline.stage(release.title("Check the cluster", "at"), release)
                        .lane("cluster")
                        .needed(view, components);
            }
        });
    }

    /** A patch has a drain and an uncordon of its own. The upgrade's drain and the patch's uncordon serve both. */
    private static Phase kubeletPhase(Phase.Stages stages) {
        return Phase.of(stages).sharingSteps();
    }

    private static LaneBuilder controlPlaneLane(String action, HostView host, Release release, OutlineBuilder outline) {
        return outline.stage(release.title(action + host.name(), "to"), release)
                .as(Part.CONTROL_PLANE)
                .lane(host.name());
    }

    /** containerd is upgraded in the node's first drain, because any new kubelet may need that. */
    private static LaneBuilder drainAndUpgrade(LaneBuilder lane, ClusterView view, HostView host) {
        lane.needed(view, host, List.of(DRAIN));
        if (KUBELET.needed(view, host).isPresent()) {
            lane.neededOnce(view, host, CONTAINERD);
        }
        return lane.needed(view, host, List.of(KUBELET));
    }

    /** A host is patched within the drain for its last kubelet. */
    private static void patchAndUncordon(LaneBuilder lane, Maintenance patch, Release release, HostView host) {
        if (!release.intermediate()) {
            patch.addTo(lane, host);
        }
        lane.needed(patch.view(), host, List.of(UNCORDON, RECORD));
    }

    private static List<HostView> workersInBatches(ClusterView view) {
        var patch = Maintenance.toPatchIfRequested(view);
        return view.workers().stream()
                .filter(host -> patch.hasSteps(host)
                        || KUBELET.needed(view, host).isPresent()
                        || UNCORDON.needed(view, host).isPresent())
                .toList();
    }
}
