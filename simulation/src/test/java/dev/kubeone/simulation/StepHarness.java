package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.hosts.HostException;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.UnlistedNodes;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepClock;
import dev.kubeone.steps.step.StepContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Verifies the steps of a plan in order on simulated hosts. Each step must complete when it is retried after its job
 * was interrupted, must then be absent from the next plan, and must change nothing when it runs again.
 */
final class StepHarness {
    private static final String FIRST = "run-1";
    private static final Duration BOOT = Duration.ofSeconds(60);

    /** A simulated node exists for as long as its host does. */
    private static final String MODELS_CANNOT = "RemoveNode";

    /** These steps prepare for later steps, so they remain in the plan after they finish. */
    private static final Set<String> NEEDED_UNTIL_LATER = Set.of(
            "DrainNode", "FindVersion", "PrefetchUpgrade", "PullImages", "RecordFiles", "TakeBackup", "UncordonNode");

    /** These report their result as a change every time. */
    private static final Set<String> REPEATS_HARMLESSLY = Set.of("ReplaceMachines", "UploadSnapshot");

    private final SkippedTime time = new SkippedTime();
    private final Set<String> proven = new TreeSet<>();
    private final Map<String, StringBuilder> reboots = new HashMap<>();
    private final List<String> lines = new ArrayList<>();
    private final Path folder;
    private final SimulatedWorld world;
    private int runs = 1;
    private List<HostConfig> formerHosts = List.of();
    private List<HostConfig> formerControlPlanes = List.of();

    /** The hosts that the last plan removes, and those of them that are still etcd members. */
    private List<HostConfig> leaving = List.of();

    private final Set<String> leavingMembers = new HashSet<>();

    StepHarness(Path folder) {
        this.folder = folder;
        this.world = new SimulatedWorld(folder, time, JobTimes.OF_MODELS);
    }

    /** Continues as if this were the manifest of the cluster's last successful run. */
    StepHarness after(KubeOneCluster previous) {
        formerHosts = previous.hosts();
        formerControlPlanes = previous.controlPlane().hosts();
        return this;
    }

    /** Returns an independent harness with the same hosts and cluster, a few seconds later, when a next command can start. */
    StepHarness copy(Path to) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.toList()) {
                Files.copy(file, to.resolve(folder.relativize(file)));
            }
        }
        var copy = new StepHarness(to);
        copy.time.pause(Duration.between(copy.time.now(), time.now()).plusSeconds(5));
        copy.runs = runs;
        copy.formerHosts = formerHosts;
        copy.formerControlPlanes = formerControlPlanes;
        return copy;
    }

    /** Returns the names of the nodes that are control planes. */
    List<String> etcdMembers(String cluster) {
        return world.cluster(cluster).members().stream()
                .filter(member -> member.model().controlPlane())
                .map(ClusterModel.Member::node)
                .toList();
    }

    /** Returns an input of the host's last job of that name. */
    String variable(String host, String job, String name) {
        return cluster("demo").node(host).orElseThrow().host().jobs().stream()
                .filter(entry -> entry.name().equals(job))
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .variable(name);
    }

    ClusterModel cluster(String name) {
        return world.cluster(name);
    }

    /** Returns the names of all verified steps. */
    Set<String> proven() {
        return proven;
    }

    /** Runs a plan to completion and verifies each step on its first occurrence. */
    void prove(KubeOneCluster manifest, Supplier<Plan> planner) {
        runs++;
        var run = FIRST + runs;
        var fence = runs++;
        var plan = planner.get();
        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.steps()).isNotEmpty();
        plan.steps().forEach(step -> {
            if (!step.name().equals(MODELS_CANNOT) && proven.add(step.name())) {
                prove(manifest, step, run, fence);
                // The steps of other runs are requested, and no difference accounts for them.
                if (plan.kind().appliesManifest()
                        || plan.kind().repairsDrift()
                        || plan.kind().removesCluster()) {
                    assertGone(step, planner);
                }
            } else {
                run(manifest, step, run, fence);
            }
        });
    }

    /** Runs a plan without verifying its steps. */
    void runAll(KubeOneCluster manifest, Plan plan) {
        assertThat(plan.blockers()).isEmpty();
        runAll(manifest, plan.steps().toList());
    }

    /** Like a real run, uses the time as the fence. Workload gates ignore what was created after it. */
    void runNow(KubeOneCluster manifest, Plan plan) {
        var fence = time.now().toEpochMilli();
        plan.steps().forEach(step -> run(manifest, step, FIRST + fence, fence));
    }

    void runAll(KubeOneCluster manifest, List<PlannedStep> steps) {
        var fence = ++runs;
        steps.forEach(step -> run(manifest, step, FIRST + fence, fence));
    }

    private static void assertGone(PlannedStep step, Supplier<Plan> planner) {
        if (!step.gate() && !NEEDED_UNTIL_LATER.contains(step.name())) {
            assertThat(planner.get().steps().map(PlannedStep::id))
                    .as("needed behind " + step.id())
                    .doesNotContain(step.id());
        }
    }

    private void prove(KubeOneCluster manifest, PlannedStep step, String run, int fence) {
        var scripted = Steps.named(step.name()) instanceof ScriptStep;
        if (scripted && !step.gate()) {
            cutOff(manifest, step, run, fence);
        }
        run(manifest, step, run, fence);
        var templates = templates(manifest);
        // Within the same run, the ledger returns the job's result. A different run starts the job again.
        var again = scripted ? run + "-again" : run;
        var changed = run(manifest, step, again, fence).changed();
        assertThat(changed && !REPEATS_HARMLESSLY.contains(step.name()))
                .as("a second " + step.id() + " changes something")
                .isFalse();
        assertThat(templates(manifest))
                .as("a second " + step.id() + " starts a rollout")
                .isEqualTo(templates);
    }

    private List<String> templates(KubeOneCluster manifest) {
        return MachineRecord.read(world.directory(), manifest.name()).pools().values().stream()
                .map(MachinePool::template)
                .toList();
    }

    /** Reboots the host halfway through the job. */
    private void cutOff(KubeOneCluster manifest, PlannedStep step, String run, int fence) {
        var host =
                world.host(SimulatedHost.key(step.host(), target(manifest, step).publicAddress()));
        var half = JobModel.of(step.name()).durationMs(step.name(), host) / 2;
        var all = reboots.computeIfAbsent(step.host(), any -> new StringBuilder());
        all.append("- ").append(time.now().toEpochMilli() + Math.round(half)).append('\n');
        fault(step.host(), "reboots:\n" + all);
        if (step.name().equals("RebootHost")) {
            return; // it waits for its host to return
        }
        assertThatThrownBy(() -> run(manifest, step, run, fence)).as(step.id()).isInstanceOf(HostException.class);
        time.pause(BOOT);
    }

    void fault(String host, String yaml) {
        var file = folder.resolve("faults/" + host + ".yaml");
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, yaml);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ObservationActivitiesImpl observation() {
        return new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "test", ""),
                new HostObserver(world.hosts(), OsCatalog.shipped(), new StepClock(time)),
                SimulatedServices.of(world),
                OsCatalog.shipped(),
                Notices.NONE);
    }

    ClusterFacts facts(RunKind kind, KubeOneCluster manifest, RunOptions options) {
        var look = observation();
        Function<List<HostConfig>, List<HostFacts>> observe = configs -> configs.stream()
                .map(host -> look.observeHost(new HostRequest(manifest, host)))
                .toList();
        var hosts = new ArrayList<>(observe.apply(manifest.hosts()));
        var missing = formerControlPlanes.stream()
                .filter(host -> !manifest.hasMachine(host))
                .toList();
        var added = manifest.hosts().stream()
                .filter(host -> !formerHosts.isEmpty() && formerHosts.stream().noneMatch(host::sameMachine))
                .map(HostConfig::displayName)
                .toList();
        var former = new FormerHosts(formerHosts, missing, added, observe.apply(missing));
        var api = look.observeApi(new ApiRequest(
                manifest,
                hosts,
                kind,
                ExampleCluster.addons(),
                false,
                false,
                options.reachUnlistedHosts() ? former.serving(manifest.name()) : List.of()));
        leaving = options.removeHosts()
                ? new UnlistedNodes(manifest, new ClusterFacts(hosts, api, former)).hosts()
                : List.of();
        hosts.addAll(observe.apply(leaving));
        return new ClusterFacts(hosts, api, former);
    }

    /** Plans with facts that simulated hosts cannot provide. */
    Plan plan(RunKind kind, KubeOneCluster manifest, RunOptions options, Record inspected) {
        return Planner.plan(kind, view(kind, manifest, options).inspecting(inspected));
    }

    ClusterView view(RunKind kind, KubeOneCluster manifest, RunOptions options) {
        var desired = new DesiredCluster(
                manifest, SimulatedServices.of(world).components(), ExampleCluster.addons(), options);
        return ClusterView.of(desired, facts(kind, manifest, options), OsCatalog.shipped());
    }

    Plan plan(RunKind kind, KubeOneCluster manifest, RunOptions options) {
        var plan = observation()
                .plan(new PlanRequest(
                        kind, manifest, ExampleCluster.addons(), facts(kind, manifest, options), options));
        leavingMembers.clear();
        plan.steps()
                .filter(step -> "remove".equals(step.inputs().get("ETCD_MEMBER")))
                .forEach(step -> leavingMembers.add(step.host()));
        return plan;
    }

    private StepResult run(KubeOneCluster manifest, PlannedStep step, String run, long fence) {
        if (step.name().equals("ResetHost")) {
            leavingMembers.remove(step.host());
        }
        var members = leaving.stream().filter(host -> leavingMembers.contains(host.displayName()));
        var input = StepInputBuilder.builder()
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster(manifest.name())
                .runId(run)
                .fence(fence)
                .step(step)
                .target(target(manifest, step))
                .controlPlanes(Stream.concat(manifest.controlPlane().hosts().stream(), members)
                        .toList())
                .workers(manifest.staticWorkers().hosts())
                .source(ObjectSource.of(step, manifest, ExampleCluster.addons()))
                .build();
        var services = SimulatedServices.of(world, backups());
        var observer = new HostObserver(world.hosts(), OsCatalog.shipped(), new StepClock(time));
        return Steps.named(step.name())
                .run(new StepContext(input, services, time.progress(lines::add), observer::diagnose));
    }

    /** Returns the progress that the steps have reported. */
    List<String> lines() {
        return lines;
    }

    BackupStore backups() {
        return EncryptedBackups.in(folder);
    }

    private HostConfig target(KubeOneCluster manifest, PlannedStep step) {
        return Stream.concat(manifest.hosts().stream(), leaving.stream())
                .filter(host -> host.displayName().equals(step.host()))
                .findFirst()
                .orElseGet(manifest::leader);
    }
}
