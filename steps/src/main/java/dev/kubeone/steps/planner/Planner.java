package dev.kubeone.steps.planner;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlanBuilder;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.etcd.storage.StorageCheck;
import dev.kubeone.steps.hooks.DrainHooks;
import dev.kubeone.steps.index.UnsetFeatures;
import dev.kubeone.steps.machines.MachineScope;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Outline;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.FormerCluster;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.PlanDigest;
import dev.kubeone.steps.record.ClusterLocked;
import dev.kubeone.steps.record.SameCluster;
import dev.kubeone.steps.record.Standing;
import dev.kubeone.steps.record.SupersededManifest;
import dev.kubeone.steps.versions.VersionGuards;
import dev.kubeone.steps.workloads.GatesBetweenDrains;
import dev.kubeone.steps.workloads.WorkloadGuards;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates the plan of a run. Deterministic: the same view yields the same plan and hash. */
public final class Planner {
    private Planner() {}

    public static Plan plan(RunKind requested, ClusterView observed) {
        var whole = UnsetFeatures.settled(observed);
        var operation = Operations.of(requested);
        var quarantine = operation.quarantine(whole);
        var view = quarantine.view();
        var completion = operation.completion(view);
        // The preconditions of a completed action may no longer be met.
        var complete = completion.isRecorded(requested, view);
        var guards = complete ? List.<Guard>of() : guards(operation, view);
        var failed =
                guards.stream().flatMap(guard -> guard.blockers(view).stream()).toList();
        // Steps read facts that a blocked host may not have reported.
        var proceeds = failed.isEmpty() && !complete;
        var outline = proceeds ? operation.outline(view) : Outline.EMPTY;
        var found = outline.findings().stream()
                .flatMap(finding -> Stream.of(finding.what(), finding.what() + " → " + finding.next()))
                .toList();
        var superseded = SupersededManifest.of(whole);
        var notes = Stream.of(
                        proceeds ? operation.notes(view).stream() : Stream.<String>of(),
                        ClusterLocked.note(whole, operation.onlyReports(view)).filter(any -> proceeds).stream(),
                        superseded.filter(any -> proceeds).flatMap(SupersededManifest::note).stream(),
                        Standing.of(whole).filter(any -> proceeds).flatMap(Standing::note).stream())
                .flatMap(texts -> texts)
                .toList();
        var warnings = Stream.of(
                        guards.stream().flatMap(guard -> guard.warnings(view).stream()),
                        notes.stream(),
                        outsideWindows(view),
                        proceeds ? new MachineScope(view).warnings() : Stream.<String>of(),
                        quarantine.warnings())
                .flatMap(texts -> texts)
                .filter(text -> !found.contains(text))
                .toList();
        var kind = operation.planKind(requested, view);
        var steps = outline.stages().stream()
                .flatMap(stage -> stage.lanes().stream())
                .flatMap(lane -> lane.steps().stream())
                .toList();
        var blockers =
                proceeds ? superseded.map(manifest -> manifest.blockers(steps)).orElse(failed) : failed;
        // The workloads of a cluster that is being removed cannot become available again.
        var stages = kind.removesCluster() ? outline.stages() : GatesBetweenDrains.addedTo(outline.stages(), view);
        var unsigned = PlanBuilder.builder()
                .kind(kind)
                .action(operation.action(kind, view, steps))
                .next(operation.next(view))
                .cluster(view.manifest().name())
                .kubernetesVersion(view.version())
                .hosts(view.manifest().hosts().stream()
                        .map(HostConfig::displayName)
                        .toList())
                .stages(
                        proceeds
                                ? completion.stages(requested, view, new DrainHooks(view, kind).addedTo(stages))
                                : List.of())
                .kept(outline.kept())
                .blockers(blockers)
                .warnings(warnings)
                .findings(outline.findings())
                .hash("")
                .rollout(outline.batchPolicy())
                .quarantined(blockers.isEmpty() ? quarantine.hosts() : Map.of())
                .record(Standing.of(whole)
                        .map(standing -> new RecordPlanner(whole, standing).plan(outline))
                        .orElse(null))
                .build();
        // Symptoms contain restart counts and container names, which would change the hash before approval.
        var symptoms = new WorkloadGuards.UnhealthyComponents().warnings(view);
        var lasting = warnings.stream()
                .filter(text -> !symptoms.contains(text) && !notes.contains(text))
                .toList();
        return unsigned.signed(
                PlanDigest.of(PlanBuilder.builder(unsigned).warnings(lasting).build()));
    }

    /** Whether the hosts have the marker of this request. */
    public static boolean isComplete(RunKind kind, ClusterView view) {
        return Operations.of(kind).completion(view).isRecorded(kind, view);
    }

    /** Other blockers would only distract from another run or cluster, or from a missing adoption or upgrade. */
    static List<Guard> guards(Operation operation, ClusterView view) {
        var locked = new ClusterLocked();
        if (!operation.onlyReports(view) && !locked.blockers(view).isEmpty()) {
            return List.of(locked);
        }
        var elsewhere = new FormerCluster();
        if (!elsewhere.blockers(view).isEmpty()
                && !(operation.onlyReports(view) && view.facts().api().reachable())) {
            return List.of(elsewhere);
        }
        var sameCluster = new SameCluster();
        if (!sameCluster.blockers(view).isEmpty()) {
            return List.of(sameCluster);
        }
        if (Ownership.isForeign(view) && !operation.acceptsForeignCluster(view)) {
            return List.of(new Ownership());
        }
        var upgradeFirst = new VersionGuards.UpgradeFirst();
        if (!upgradeFirst.blockers(view).isEmpty() && !operation.acceptsOldRelease(view)) {
            return List.of(upgradeFirst);
        }
        var common = operation.onlyReports(view)
                ? Stream.<Guard>of()
                : Stream.of(locked, elsewhere, sameCluster, StorageCheck.STORAGE.directory());
        return Stream.concat(common, operation.guards(view).stream()).toList();
    }

    private static Stream<String> outsideWindows(ClusterView view) {
        return view.reportUntilMs() == 0
                ? Stream.of()
                : Stream.of("drift is not fixed outside maintenance windows; the next window opens at "
                        + Instant.ofEpochMilli(view.reportUntilMs()));
    }
}
