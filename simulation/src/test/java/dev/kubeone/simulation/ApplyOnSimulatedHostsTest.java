package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.manifest.ControlPlane;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.step.StepClock;
import dev.kubeone.steps.step.StepContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An apply combines all pending changes in one plan. */
class ApplyOnSimulatedHostsTest {
    private static final RunOptions ALL = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));

    @TempDir
    Path folder;

    private final KubeOneCluster small = ExampleCluster.named("demo", "1.33.13", 1);
    private final KubeOneCluster grown = ExampleCluster.named("demo", "1.34.4", 2);
    private final SkippedTime time = new SkippedTime();
    private SimulatedWorld world;

    @BeforeEach
    void makeWorld() {
        world = new SimulatedWorld(folder, time, JobTimes.OF_MODELS);
        plan(RunKind.INSTALL, without(small)).steps().forEach(step -> run(small, step, 1));
    }

    /** Returns the manifest with metrics-server disabled. */
    private static KubeOneCluster without(KubeOneCluster manifest) {
        return manifest.toBuilder()
                .features(Defaults.of(Features.class).toBuilder()
                        .metricsServer(new Features.MetricsServer(false))
                        .build())
                .build();
    }

    private static KubeOneCluster labelled(KubeOneCluster manifest) {
        var workers = manifest.staticWorkers().hosts().stream()
                .map(host -> host.displayName().equals("w-1")
                        ? host.toBuilder().labels(Map.of("tier", "gold")).build()
                        : host)
                .toList();
        return manifest.toBuilder().staticWorkers(new StaticWorkers(workers)).build();
    }

    @Test
    void aVersionAnAddonALabelAFileAndAHostAreOnePlanInASafeOrder() throws IOException {
        fault("cp-2", "facts: {sysctl.net.ipv4.ip_forward: \"0\"}\n");
        var manifest = labelled(grown);

        var plan = plan(RunKind.APPLY, manifest);
        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.kind()).isEqualTo(RunKind.UPGRADE);
        var ids = plan.steps().map(PlannedStep::id).toList();
        assertThat(ids)
                .doesNotHaveDuplicates()
                .containsSubsequence(
                        "cp-1/KubeadmUpgradeApply",
                        "w-1/UpgradeKubelet",
                        "cp-2/PrepareOs",
                        "w-1/SetNodeMetadata",
                        "w-2/PrepareOs",
                        "w-2/JoinWorker",
                        "cluster/ApplyComponent/metrics-server");

        unfault("cp-2");
        plan.steps().forEach(step -> run(manifest, step, 2));
        assertThat(plan(RunKind.APPLY, manifest).steps().map(step -> step.id() + ": " + step.reason()))
                .isEmpty();
        assertThat(plan(RunKind.APPLY, manifest).findings()).isEmpty();
    }

    @Test
    void anUpgradeDoesNotWaitForAControlPlaneThatJoinsAfterIt() {
        var hosts = new ArrayList<>(grown.controlPlane().hosts());
        hosts.add(hosts.get(2).at("cp-4", "192.0.2.99", "192.0.2.99"));
        var manifest = grown.withHosts(ControlPlane.of(hosts), small.staticWorkers());
        var plan = plan(RunKind.APPLY, manifest);
        assertThat(plan.steps().map(PlannedStep::name)).containsSubsequence("CheckComponents", "JoinControlPlane");

        plan.steps().forEach(step -> run(manifest, step, 2));

        assertThat(plan(RunKind.APPLY, manifest).steps()).isEmpty();
    }

    @Test
    void anUpgradeAppliesOtherManifestChanges() {
        var manifest = labelled(ExampleCluster.named("demo", "1.34.4", 1));

        assertThat(plan(RunKind.UPGRADE, manifest).steps().map(PlannedStep::id))
                .containsSubsequence(
                        "w-1/UpgradeKubelet", "w-1/SetNodeMetadata", "cluster/ApplyComponent/metrics-server");
    }

    @Test
    void anUpgradeThatAddsAHostIsAnApply() {
        assertThat(plan(RunKind.UPGRADE, grown).blockers())
                .anySatisfy(blocker ->
                        assertThat(blocker.next()).contains("apply to upgrade the cluster and add the host"));
    }

    /** Workers that an upgrade did not reach are drained and upgraded. They are never treated as drift. */
    @Test
    void anUpgradeThatStoppedBeforeTheWorkersIsResumed() {
        var manifest = without(ExampleCluster.named("demo", "1.34.4", 1));
        var steps = plan(RunKind.UPGRADE, manifest).steps().toList();
        steps.stream()
                .takeWhile(step -> !step.id().startsWith("w-1/KubeadmUpgradeNode"))
                .forEach(step -> run(manifest, step, 2));

        var left = plan(RunKind.APPLY, manifest);
        assertThat(left.kind()).isEqualTo(RunKind.UPGRADE);
        assertThat(left.steps().map(PlannedStep::id))
                .containsSubsequence("w-1/KubeadmUpgradeNode", "w-1/DrainNode", "w-1/UpgradeKubelet")
                .doesNotContain("w-1/RestorePackages");
    }

    private void fault(String host, String yaml) throws IOException {
        var faults = folder.resolve("faults/" + host + ".yaml");
        Files.createDirectories(faults.getParent());
        Files.writeString(faults, yaml);
    }

    private void unfault(String host) throws IOException {
        Files.delete(folder.resolve("faults/" + host + ".yaml"));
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
                kind, manifest, ExampleCluster.addons(), new ClusterFacts(hosts, api, FormerHosts.NONE), ALL));
    }

    private void run(KubeOneCluster manifest, PlannedStep step, long fence) {
        var target = manifest.hosts().stream()
                .filter(host -> host.displayName().equals(step.host()))
                .findFirst()
                .orElseGet(manifest::leader);
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster("demo")
                .runId("run-" + fence)
                .fence(fence)
                .step(step)
                .target(target)
                .controlPlanes(manifest.controlPlane().hosts())
                .source(ObjectSource.of(step, manifest, ExampleCluster.addons()))
                .build();
        var services = SimulatedServices.of(world, EncryptedBackups.in(folder));
        Steps.named(step.name()).run(new StepContext(input, services, time.progress(line -> {})));
    }
}
