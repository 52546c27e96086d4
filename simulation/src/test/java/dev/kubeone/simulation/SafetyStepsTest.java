package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.PlannedStepBuilder;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.backup.SnapshotEtcd;
import dev.kubeone.steps.drain.DrainNode;
import dev.kubeone.steps.drain.UncordonNode;
import dev.kubeone.steps.kubernetes.Cordon;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.workloads.CheckWorkloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the safety steps of an upgrade on simulated hosts. */
class SafetyStepsTest {
    private static final Map<String, String> PATIENT = Map.of(
            "NODE", "w-1",
            "WAIT_SECONDS", "60",
            "NOTIFY_SECONDS", "60",
            "RETRY_SECONDS", "60",
            "THEN", "park",
            "FORCED_BY", "",
            "EMPTY_DIR", "evict",
            "UNMANAGED", "refuse",
            "FORCE", "");

    private final KubeOneCluster manifest = ExampleCluster.named("demo");
    private final List<HostConfig> controlPlanes = manifest.controlPlane().hosts();
    private final List<String> said = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    private SimulatedWorld world;

    @BeforeEach
    void install() {
        world = new SimulatedWorld(folder.resolve("world"), 2000);
        var look = new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "test", ""),
                new HostObserver(world.hosts(), OsCatalog.shipped()),
                SimulatedServices.of(world),
                OsCatalog.shipped(),
                Notices.NONE);
        var hosts = manifest.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(manifest, host)))
                .toList();
        var facts = new ClusterFacts(hosts, ApiFacts.NONE, FormerHosts.NONE);
        look.plan(new PlanRequest(RunKind.INSTALL, manifest, ExampleCluster.addons(), facts, RunOptions.NONE))
                .steps()
                .forEach(step -> run(Steps.named(step.name()), step, "install"));
    }

    @Test
    void aNodeIsCordonedDrainedAndUncordoned() {
        var drained = drain(PATIENT, "run-1");

        assertThat(drained.message()).isEqualTo("2 pods evicted, 1 left on the node");
        assertThat(node().schedulable()).isFalse();
        assertThat(node().annotations()).containsEntry(Cordon.CORDONED, "run-1/w-1/DrainNode");
        assertThat(uncordon().changed()).isTrue();
        assertThat(node().schedulable()).isTrue();
        assertThat(node().annotations()).doesNotContainKeys(Cordon.CORDONED, Cordon.DRAINING);
    }

    @Test
    void drainingTwiceIsTheSameAsOnce() {
        drain(PATIENT, "run-1");

        assertThat(drain(PATIENT, "run-1").message()).isEqualTo("no pods to evict, 1 left on the node");
        assertThat(uncordon().changed()).isTrue();
        assertThat(uncordon().changed()).isFalse();
    }

    @Test
    void aPreviouslyCordonedNodeStaysCordoned() {
        DrainRecord.change(world.directory(), "demo", record -> record.closing("w-1"));

        assertThat(drain(PATIENT, "run-1").message()).endsWith("the node was already cordoned and remains cordoned");
        assertThat(uncordon().changed()).isFalse();
        assertThat(node().schedulable()).isFalse();
    }

    @Test
    void escalatesFullyThenWaitsForADecision() throws IOException {
        hold();
        // The node records when it was cordoned by the real clock.
        var time = new SkippedTime();
        time.pause(Duration.between(time.now(), Instant.now()));

        assertThatThrownBy(() -> run(
                        new DrainNode(),
                        step("DrainNode", rungs("9", "9", "9", "park")),
                        "run-1",
                        time.progress(said::add)))
                .isInstanceOfSatisfying(OperatorException.class, e -> {
                    assertThat(e.failure().kind()).isEqualTo(FailureKind.WAITING_FOR_DECISION);
                    assertThat(e.failure().why())
                            .contains("budget shop/web", "shop/web-1-w-1, shop/web-2-w-1 of Deployment web", "since");
                    assertThat(e.failure().next()).contains("kubeone-client force demo --step w-1/DrainNode");
                });
        assertThat(said.stream()
                        .filter(line -> line.contains("Retrying until"))
                        .map(line -> line.replaceAll(".*, then ", ""))
                        .distinct())
                .containsExactly("notifying the pod owners", "retrying less often", "waiting for a decision");
        assertThat(node().schedulable()).as("it parks with the node closed").isFalse();
    }

    @Test
    void escalationTimersOutliveTheWorker() throws IOException {
        hold();
        assertThatThrownBy(() -> run(new DrainNode(), step("DrainNode", PATIENT), "run-1", line -> {
                    if (line != null && line.contains("Retrying until")) {
                        throw new IllegalStateException("the worker died");
                    }
                }))
                .hasMessage("the worker died");
        var began = node().annotations().get(Cordon.DRAINING);

        assertThatThrownBy(() -> run(new DrainNode(), step("DrainNode", PATIENT), "run-1", line -> {
                    if (line != null && line.contains("Retrying until")) {
                        throw new IllegalStateException("the worker died again");
                    }
                }))
                .hasMessage("the worker died again");
        assertThat(node().annotations()).containsEntry(Cordon.DRAINING, began);
    }

    @Test
    void aDrainResumesWhenThereIsRoom() throws Exception {
        hold();
        var drained = java.util.concurrent.CompletableFuture.supplyAsync(() -> drain(PATIENT, "run-1"));
        while (said.stream().noneMatch(line -> line.contains("budget shop/web"))) {
            Thread.onSpinWait();
        }
        Files.delete(faults());

        assertThat(drained.get(20, java.util.concurrent.TimeUnit.SECONDS).message())
                .startsWith("2 pods evicted");
    }

    @Test
    void aSkippedNodeIsUncordoned() throws IOException {
        hold();

        assertThatThrownBy(() -> drain(rungs("0", "0", "0", "skip"), "run-1"))
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        e -> assertThat(e.failure().kind()).isEqualTo(FailureKind.DONE_IN_PART));
        assertThat(node().schedulable()).isTrue();
    }

    @Test
    void aPersonWhoForcesIsNamed() throws IOException {
        hold();
        var forced = new TreeMap<>(PATIENT);
        forced.put(PlannedStep.FORCE, "alice@laptop");

        assertThat(drain(forced, "run-1").message())
                .isEqualTo(
                        "0 pods evicted, 2 deleted regardless of their budgets, forced by alice@laptop, 1 left on the node");
    }

    @Test
    void theSnapshotStepOfAStoredPlanTakesAFullBackupAndOldOnesGoAfterThat() {
        for (var run : List.of("run-1", "run-2", "run-3")) {
            assertThat(snapshot(run).warnings()).singleElement().asString().contains("the cluster has no backup key");
        }

        assertThat(snapshot("run-3").changed()).as("the same run").isFalse();

        assertThat(store().list("demo"))
                .allMatch(Backup::full)
                .extracting(Backup::origin)
                .containsExactly("run-3/cluster/SnapshotEtcd", "run-2/cluster/SnapshotEtcd");
    }

    @Test
    void aWorkloadThatFailsAfterTheFirstCheckStopsTheGate() throws IOException {
        var gate = step("CheckWorkloads", Map.of("EXCEPT", "", "PASSES", "2", "LIMIT_SECONDS", "30"));
        assertThat(run(new CheckWorkloads(), gate, "run-1").message()).contains("2 times in a row");
        var file = Files.createDirectories(faults().getParent()).resolve("cluster.yaml");

        var breaking = new SkippedTime().progress(line -> {
            if (line.contains("passed 1 of 2")) {
                assertDoesNotThrow(
                        () -> Files.writeString(file, "failing: {deployment kube-system/metrics-server: {}}"));
            }
        });

        assertThatThrownBy(() -> run(new CheckWorkloads(), gate, "run-2", breaking))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("metrics-server has 0 of 1 replicas");
    }

    @Test
    void upgradeFactsIncludeEtcdAndBudgets() {
        var look = new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "test", ""),
                new HostObserver(world.hosts(), OsCatalog.shipped()),
                SimulatedServices.of(world),
                OsCatalog.shipped(),
                Notices.NONE);
        var hosts = manifest.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(manifest, host)))
                .toList();

        var safety = look.observeApi(
                        new ApiRequest(manifest, hosts, RunKind.UPGRADE, FileBundle.EMPTY, false, false, List.of()))
                .safety();
        assertThat(safety.etcd())
                .hasSize(3)
                .allSatisfy(member -> assertThat(member.problem()).isEmpty());
        assertThat(safety.budgets())
                .singleElement()
                .satisfies(budget -> assertThat(budget.name()).isEqualTo("shop/web"));
        assertThat(look.observeApi(new ApiRequest(
                                manifest, hosts, RunKind.INSTALL, FileBundle.EMPTY, false, false, List.of()))
                        .safety()
                        .etcd())
                .isEmpty();
    }

    private StepResult drain(Map<String, String> inputs, String runId) {
        return run(new DrainNode(), step("DrainNode", inputs), runId);
    }

    private StepResult uncordon() {
        return run(new UncordonNode(), step("UncordonNode", Map.of("NODE", "w-1")), "run-1");
    }

    private StepResult snapshot(String runId) {
        var inputs = Map.of("KEEP", "2", "VERSION", "1.33.1");
        var step = PlannedStepBuilder.builder()
                .after(List.of())
                .kind(StepKind.usualFor("SnapshotEtcd"))
                .subject(Subject.ofHost("cluster"))
                .differences(List.of())
                .id("cluster/SnapshotEtcd")
                .name("SnapshotEtcd")
                .host("cluster")
                .title("")
                .reason("")
                .inputs(inputs)
                .policy(StepPolicy.DEFAULT)
                .build();
        return run(new SnapshotEtcd(), step, runId);
    }

    private static Map<String, String> rungs(String wait, String notify, String retry, String then) {
        var inputs = new TreeMap<>(PATIENT);
        inputs.putAll(Map.of("WAIT_SECONDS", wait, "NOTIFY_SECONDS", notify, "RETRY_SECONDS", retry, "THEN", then));
        return inputs;
    }

    private static PlannedStep step(String name, Map<String, String> inputs) {
        return PlannedStepBuilder.builder()
                .after(List.of())
                .kind(StepKind.usualFor(name))
                .subject(Subject.ofHost("w-1"))
                .differences(List.of())
                .id("w-1/" + name)
                .name(name)
                .host("w-1")
                .title(name)
                .reason("")
                .inputs(inputs)
                .policy(new StepPolicy(60, 1, true, false))
                .build();
    }

    private StepResult run(Step<?> step, PlannedStep planned, String runId) {
        return run(step, planned, runId, line -> {
            if (line != null) {
                said.add(line);
            }
        });
    }

    private StepResult run(Step<?> step, PlannedStep planned, String runId, Progress progress) {
        var target = manifest.hosts().stream()
                .filter(host -> host.displayName().equals(planned.host()))
                .findFirst()
                .orElseGet(manifest::leader);
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster("demo")
                .runId(runId)
                .fence(System.currentTimeMillis())
                .step(planned)
                .target(target)
                .controlPlanes(controlPlanes)
                .source(ObjectSource.of(planned, manifest, ExampleCluster.addons()))
                .build();
        return step.run(new StepContext(input, SimulatedServices.of(world, store()), progress));
    }

    private BackupStore store() {
        return EncryptedBackups.in(folder);
    }

    private NodeFacts node() {
        try (var api = world.apis().connect(controlPlanes)) {
            return api.facts().nodes().stream()
                    .collect(Collectors.toMap(NodeFacts::name, node -> node))
                    .get("w-1");
        }
    }

    private Path faults() {
        return folder.resolve("world/faults/w-1.yaml");
    }

    private void hold() throws IOException {
        Files.createDirectories(faults().getParent());
        Files.writeString(faults(), "podsHeld: true\n");
    }
}
