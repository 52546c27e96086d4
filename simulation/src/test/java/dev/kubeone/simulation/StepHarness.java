package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.activities.snapshots.StoredSnapshots;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.hosts.HostException;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.HostRequest;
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
import dev.kubeone.steps.operation.Operations;
import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepClock;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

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
            "DrainNode", "FindVersion", "PrefetchUpgrade", "PullImages", "RecordFiles", "SnapshotEtcd", "UncordonNode");

    private final SkippedTime time = new SkippedTime();
    private final Set<String> proven = new TreeSet<>();
    private final Map<String, StringBuilder> reboots = new HashMap<>();
    private final Path folder;
    private final SimulatedWorld world;
    private int runs = 1;

    StepHarness(Path folder) {
        this.folder = folder;
        this.world = new SimulatedWorld(folder, time, JobTimes.OF_MODELS);
    }

    /** Returns the names of all verified steps. */
    Set<String> proven() {
        return proven;
    }

    /** Runs a plan to completion and verifies each step on its first occurrence. */
    void prove(RunKind kind, KubeOneCluster manifest) {
        runs++;
        var run = FIRST + runs;
        var fence = runs++;
        var plan = plan(kind, manifest);
        assertThat(plan.blockers()).isEmpty();
        plan.steps().forEach(step -> {
            if (!step.name().equals(MODELS_CANNOT) && proven.add(step.name())) {
                prove(kind, manifest, step, run, fence);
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

    private void prove(RunKind kind, KubeOneCluster manifest, PlannedStep step, String run, int fence) {
        var scripted = Operations.step(step.name()) instanceof ScriptStep;
        if (scripted && !step.gate()) {
            cutOff(manifest, step, run, fence);
        }
        run(manifest, step, run, fence);
        if (!step.gate() && !NEEDED_UNTIL_LATER.contains(step.name())) {
            assertThat(plan(kind, manifest).steps().map(PlannedStep::id))
                    .as("needed behind " + step.id())
                    .doesNotContain(step.id());
        }
        // Within the same run, the ledger returns the job's result. A different run starts the job again.
        var again = scripted ? run + "-again" : run;
        assertThat(run(manifest, step, again, fence).changed())
                .as("a second " + step.id() + " changes something")
                .isFalse();
    }

    /** Reboots the host halfway through the job. */
    private void cutOff(KubeOneCluster manifest, PlannedStep step, String run, int fence) {
        var host =
                world.host(SimulatedHost.key(step.host(), target(manifest, step).publicAddress()));
        var half = JobModel.of(step.name()).durationMs(step.name(), host) / 2;
        var all = reboots.computeIfAbsent(step.host(), any -> new StringBuilder());
        all.append("- ").append(time.now().toEpochMilli() + Math.round(half)).append('\n');
        fault(step.host(), "reboots:\n" + all);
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

    private Plan plan(RunKind kind, KubeOneCluster manifest) {
        return plan(kind, manifest, RunOptions.NONE);
    }

    Plan plan(RunKind kind, KubeOneCluster manifest, RunOptions options) {
        var look = new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "test", ""),
                new HostObserver(world.hosts(), OsCatalog.shipped(), new StepClock(time)),
                SimulatedServices.of(world),
                OsCatalog.shipped(),
                Notices.NONE);
        var hosts = manifest.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(manifest, host)))
                .toList();
        var api = look.observeApi(new ApiRequest(manifest, hosts, kind, ExampleCluster.addons()));
        return look.plan(
                new PlanRequest(kind, manifest, ExampleCluster.addons(), new ClusterFacts(hosts, api), options));
    }

    private StepResult run(KubeOneCluster manifest, PlannedStep step, String run, long fence) {
        var input = StepInputBuilder.builder()
                .cluster(manifest.name())
                .runId(run)
                .fence(fence)
                .step(step)
                .target(target(manifest, step))
                .controlPlanes(manifest.controlPlane().hosts())
                .workers(manifest.staticWorkers().hosts())
                .source(ObjectSource.of(step, manifest, ExampleCluster.addons()))
                .build();
        var services = SimulatedServices.of(world, StoredSnapshots.in(folder.resolve("snapshots")));
        var observer = new HostObserver(world.hosts(), OsCatalog.shipped(), new StepClock(time));
        return Operations.step(step.name())
                .run(new StepContext(input, services, new Skipping(time), observer::diagnose));
    }

    private static HostConfig target(KubeOneCluster manifest, PlannedStep step) {
        return manifest.hosts().stream()
                .filter(host -> host.displayName().equals(step.host()))
                .findFirst()
                .orElseGet(manifest::leader);
    }

    private record Skipping(StepTime time) implements Progress {
        @Override
        public void line(String line) {}
    }
}
