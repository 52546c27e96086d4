package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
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
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.step.StepClock;
import dev.kubeone.steps.step.StepContext;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpgradeOnSimulatedHostsTest {
    private final KubeOneCluster before = ExampleCluster.named("demo", "1.33.13", 3);
    private final KubeOneCluster after = ExampleCluster.named("demo", "1.34.4", 3);

    @TempDir
    Path folder;

    private final KubeOneCluster far = ExampleCluster.named("demo", "1.36.3", 3);

    private final SkippedTime time = new SkippedTime();
    private SimulatedWorld world;

    @BeforeEach
    void makeCluster() {
        world = new SimulatedWorld(folder, time, JobTimes.OF_MODELS);
        plan(RunKind.INSTALL, before).steps().forEach(step -> run(RunKind.INSTALL, before, step));
    }

    @Test
    void aSimulatedClusterHasTheEtcdOfItsRelease(@TempDir Path other) {
        var harness = new StepHarness(other);
        var cluster = ExampleCluster.named("demo", "1.35.4", 1);
        harness.runAll(cluster, harness.plan(RunKind.INSTALL, cluster, RunOptions.NONE));

        assertThat(harness.plan(RunKind.UPGRADE, ExampleCluster.named("demo", "1.36.3", 1), RunOptions.NONE)
                        .warnings())
                .noneMatch(warning -> warning.contains("etcd"));
    }

    @Test
    void afterAllStepsOfAnUpgradeEverythingHasTheVersionAndThereIsNothingLeftToDo() {
        var plan = plan(RunKind.UPGRADE, after);
        assertThat(plan.blockers()).isEmpty();
        var names = new TreeSet<String>();
        plan.steps().forEach(step -> names.add(step.name()));
        assertThat(names)
                .contains(
                        "ConfigureRepositories",
                        "RecordFiles",
                        "TakeBackup",
                        "UpgradeKubeadm",
                        "PrefetchUpgrade",
                        "KubeadmUpgradeApply",
                        "KubeadmUpgradeNode",
                        "CheckControlPlane",
                        "DrainNode",
                        "UpgradeKubelet",
                        "UncordonNode",
                        "CheckWorkloads",
                        "CheckComponents");

        plan.steps().forEach(step -> run(RunKind.UPGRADE, after, step));

        assertThat(plan(RunKind.UPGRADE, after)).satisfies(left -> {
            assertThat(left.blockers()).isEmpty();
            assertThat(left.steps().map(step -> step.id() + ": " + step.reason()))
                    .isEmpty();
        });
        assertThat(plan(RunKind.INSTALL, after).nothingToDo()).isTrue();
    }

    /**
     * After an interruption at any point, the next plan contains only the remaining steps and completes the upgrade.
     */
    @Test
    void anUpgradeThatWasBrokenOffAnywhereIsFinishedByTheNext() {
        var steps = plan(RunKind.UPGRADE, after).steps().toList();
        for (var at = 0; at < steps.size(); at += 5) {
            steps.subList(Math.max(0, at - 5), at).forEach(step -> run(RunKind.UPGRADE, after, step));
            var left = plan(RunKind.UPGRADE, after);
            assertThat(left.blockers()).isEmpty();
            assertThat(left.steps().filter(step -> step.name().equals("KubeadmUpgradeApply")))
                    .hasSize(at > indexOf(steps, "cp-1/KubeadmUpgradeApply") ? 0 : 1);
        }
        plan(RunKind.UPGRADE, after).steps().forEach(step -> run(RunKind.RECONCILE, after, step));
        assertThat(plan(RunKind.UPGRADE, after).nothingToDo()).isTrue();
    }

    @Test
    void anUpgradeOverThreeMinorsGoesThroughEachAndMovesKubeletsOnce() {
        var steps = plan(RunKind.UPGRADE, far).steps().toList();
        steps.forEach(step -> run(RunKind.UPGRADE, far, step));

        assertThat(plan(RunKind.UPGRADE, far).nothingToDo()).isTrue();
        assertThat(steps)
                .filteredOn(step -> step.name().equals("KubeadmUpgradeApply"))
                .extracting(step -> step.inputs().get("KUBERNETES_VERSION"))
                .containsExactly("1.34.4", "1.35.4", "1.36.3");
        assertThat(steps)
                .filteredOn(step -> step.name().equals("UpgradeKubelet"))
                .hasSize(6)
                .allMatch(step -> step.inputs().get("KUBERNETES_VERSION").equals("1.36.3"));
        assertThat(plan(RunKind.INSTALL, far).nothingToDo()).isTrue();
    }

    /** After an upgrade across several releases is interrupted at any point, the next plan resumes from there. */
    @Test
    void anUpgradeOverThreeMinorsIsPlannedAgainFromWhereItWasBrokenOff() {
        var steps = plan(RunKind.UPGRADE, far).steps().toList();
        for (var at = 7; at < steps.size(); at += 7) {
            steps.subList(at - 7, at).forEach(step -> run(RunKind.UPGRADE, far, step));
            var left = plan(RunKind.UPGRADE, far);
            assertThat(left.blockers()).isEmpty();
            assertThat(moves(left.steps().toList()))
                    .as("after " + steps.get(at - 1).id())
                    .isEqualTo(moves(steps.subList(at, steps.size())));
        }
    }

    @Test
    void aRunBrokenOffInTheMiddleOfTheSecondMinorIsFinishedByTheNext() {
        var steps = plan(RunKind.UPGRADE, far).steps().toList();
        var at = indexOf(steps, "cp-2/KubeadmUpgradeNode/1.35.4");
        steps.subList(0, at).forEach(step -> run(RunKind.UPGRADE, far, step));

        var left = plan(RunKind.UPGRADE, far).steps().toList();
        left.forEach(step -> run(RunKind.RECONCILE, far, step));

        assertThat(moves(left)).startsWith("cp-2 1.35.4", "cp-3 1.35.4", "cp-1 1.36.3");
        assertThat(plan(RunKind.UPGRADE, far).nothingToDo()).isTrue();
    }

    /** Lists the host and target version of each upgrade step, in order. */
    private static List<String> moves(List<PlannedStep> steps) {
        return steps.stream()
                .filter(step ->
                        step.name().startsWith("KubeadmUpgrade") || step.name().equals("UpgradeKubelet"))
                .filter(step ->
                        !step.name().equals("KubeadmUpgradeNode") || step.host().startsWith("cp-"))
                .map(step -> step.host() + " " + step.inputs().get("KUBERNETES_VERSION"))
                .toList();
    }

    @Test
    void anInstallOnAnOlderClusterAdvisesTheUpgrade() {
        assertThat(plan(RunKind.INSTALL, after).blockers())
                .anySatisfy(blocker -> assertThat(blocker.sentence())
                        .contains("the node runs Kubernetes 1.33.13")
                        .contains("start-upgrade"));
    }

    @Test
    void aDowngradeIsRefused() {
        plan(RunKind.UPGRADE, after).steps().forEach(step -> run(RunKind.UPGRADE, after, step));
        assertThat(plan(RunKind.UPGRADE, before).blockers())
                .anySatisfy(blocker -> assertThat(blocker.sentence()).contains("cannot be downgraded"));
    }

    private static int indexOf(List<PlannedStep> steps, String id) {
        return steps.stream().map(PlannedStep::id).toList().indexOf(id);
    }

    private Plan plan(RunKind kind, KubeOneCluster manifest) {
        var look = new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "test", ""),
                new HostObserver(world.hosts(), OsCatalog.shipped(), new StepClock(time)),
                SimulatedServices.of(world),
                OsCatalog.shipped(),
                Notices.NONE);
        var hosts = manifest.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(manifest, host)))
                .toList();
        var api = look.observeApi(
                new ApiRequest(manifest, hosts, kind, ExampleCluster.addons(), false, false, List.of()));
        return look.plan(new PlanRequest(
                kind,
                manifest,
                ExampleCluster.addons(),
                new ClusterFacts(hosts, api, FormerHosts.NONE),
                RunOptions.NONE));
    }

    private StepResult run(RunKind kind, KubeOneCluster manifest, PlannedStep step) {
        return run(kind.verb(), fence(kind), manifest, step);
    }

    private StepResult run(String run, long fence, KubeOneCluster manifest, PlannedStep step) {
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster("demo")
                .runId(run)
                .fence(fence)
                .step(step)
                .target(target(manifest, step))
                .controlPlanes(manifest.controlPlane().hosts())
                .source(ObjectSource.of(step, manifest, ExampleCluster.addons()))
                .build();
        return Steps.named(step.name())
                .run(new StepContext(
                        input, SimulatedServices.of(world, EncryptedBackups.in(folder)), time.progress(line -> {})));
    }

    private static HostConfig target(KubeOneCluster manifest, PlannedStep step) {
        return manifest.hosts().stream()
                .filter(host -> host.displayName().equals(step.host()))
                .findFirst()
                .orElseGet(manifest::leader);
    }

    /** Fences increase in the order in which these kinds of runs occur. */
    private static long fence(RunKind kind) {
        return switch (kind) {
            case INSTALL -> 1;
            case UPGRADE -> 2;
            default -> 3;
        };
    }
}
