package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.CloudProviderBuilder;
import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.ControlPlane;
import dev.kubeone.model.manifest.DynamicWorker;
import dev.kubeone.model.manifest.DynamicWorker.ProviderSpec;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.MachineController;
import dev.kubeone.model.manifest.OperatingSystemManager;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunScope;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.StepResult;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests creating, scaling, upgrading, diagnosing and deleting the machines of MachineDeployments in complete runs. */
class MachinesOnSimulatedHostsTest {
    private static final RunOptions ALL = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));

    @TempDir
    Path folder;

    private final SkippedTime time = new SkippedTime();
    private final List<String> said = new ArrayList<>();
    private final KubeOneCluster manifest = with(ExampleCluster.named("demo", "1.33.13", 1), 3, "pool-a", "pool-b");
    private SimulatedWorld world;
    private int fence;

    @BeforeEach
    void makeWorld() {
        world = new SimulatedWorld(folder, time, JobTimes.OF_MODELS);
    }

    static KubeOneCluster with(KubeOneCluster manifest, int replicas, String... names) {
        var pools = Stream.of(names)
                .map(name -> new DynamicWorker(name, replicas, provider(Map.of()), null))
                .toList();
        return manifest.toBuilder()
                .cloudProvider(CloudProviderBuilder.builder()
                        .cloudConfig("")
                        .csiConfig("")
                        .secretProviderClassName("")
                        .hetzner(new CloudProvider.Hetzner("", null))
                        .build())
                .machineController(new MachineController(true))
                .operatingSystemManager(new OperatingSystemManager(true, false))
                .dynamicWorkers(pools)
                .build();
    }

    private static ProviderSpec provider(Map<String, String> annotations) {
        return new ProviderSpec(
                Map.of("serverType", "cx32"),
                annotations,
                Map.of(),
                Map.of(),
                Map.of(),
                List.of(),
                List.of(),
                "ubuntu",
                Map.of(),
                null,
                "");
    }

    @Test
    void anInstallCreatesMachinesAndASecondRunChangesNothing() {
        var plan = plan(RunKind.INSTALL, manifest, ALL);

        assertThat(ids(plan))
                .containsSubsequence(
                        "cluster/ApplyMachineDeployment/pool-a",
                        "cluster/RollOutMachines/pool-a",
                        "cluster/ApplyMachineDeployment/pool-b",
                        "cluster/RollOutMachines/pool-b");
        carryOut(plan, manifest);

        assertThat(kubelets()).hasSize(6).containsOnly("1.33.13");
        assertThat(said).anyMatch(line -> line.contains("0 of 3 machines at v1.33.13, waiting for machine pool-a-1: "));
        assertThat(ids(plan(RunKind.APPLY, manifest, ALL))).isEmpty();
    }

    /** The machines' name server is a flag of operating-system-manager, which plans, steps and observations must render alike. */
    @Test
    void aClusterWithCanalAndMachinesConvergesWithoutADnsCache() {
        var canal = manifest.toBuilder()
                .clusterNetwork(manifest.clusterNetwork().with(new Cni(new Cni.Canal(1450), null, null, null, null)))
                .build();

        carryOut(plan(RunKind.INSTALL, canal, ALL), canal);

        assertThat(new SimulatedClusterApi(world, "demo").facts().components())
                .contains("operating-system-manager")
                .doesNotContain("nodelocaldns");
        assertThat(ids(plan(RunKind.APPLY, canal, ALL))).isEmpty();
    }

    @Test
    void aClusterOnAwsNeedsNoHostnamesAndKeepsItsNodeNames() {
        var usual = ExampleCluster.named("demo", KubernetesReleases.bundled().defaultVersion(), 0);
        var unnamed = usual.controlPlane().hosts().stream()
                .map(host -> host.toBuilder().hostname("").build())
                .toList();
        var aws = with(usual, 1, "pool-a").toBuilder()
                .cloudProvider(CloudProviderBuilder.builder()
                        .cloudConfig("")
                        .csiConfig("")
                        .secretProviderClassName("")
                        .aws(new CloudProvider.Aws("", null))
                        .build())
                .controlPlane(ControlPlane.of(unnamed))
                .build();

        carryOut(plan(RunKind.INSTALL, aws, ALL), aws);

        assertThat(new SimulatedClusterApi(world, "demo").facts().nodes())
                .filteredOn(node -> node.controlPlane())
                .hasSize(3)
                .allMatch(node -> node.name().endsWith(".ec2.internal"));
        assertThat(ids(plan(RunKind.APPLY, aws, ALL))).isEmpty();
    }

    @Test
    void machinesOfClusterApiAreRolledOutLikeOthersWhereTheClusterKnowsThem() throws IOException {
        var template =
                new DynamicWorker.InfrastructureTemplate("infrastructure.example.test", "ExampleTemplate", "workers");
        var pool = new DynamicWorker(
                "pool-a",
                2,
                provider(Map.of()),
                new DynamicWorker.ClusterApi(
                        "",
                        "default",
                        Map.of(),
                        new DynamicWorker.BootstrapTemplate(template.apiGroup(), template.kind(), template.name()),
                        template));
        var theirs = manifest.toBuilder().dynamicWorkers(List.of(pool)).build();

        fault("cluster-api", "");
        assertThatThrownBy(() -> carryOut(plan(RunKind.INSTALL, theirs, ALL), theirs))
                .hasMessageContaining("the Cluster API MachineDeployment CRD is not installed");

        Files.delete(folder.resolve("faults/cluster.yaml"));
        carryOut(plan(RunKind.APPLY, theirs, ALL), theirs);
        assertThat(kubelets()).hasSize(2).containsOnly("1.33.13");
        assertThat(ids(plan(RunKind.APPLY, theirs, ALL))).isEmpty();
    }

    @Test
    void anUpgradeRollsOnePoolAfterAnotherBehindHosts() {
        carryOut(plan(RunKind.INSTALL, manifest, ALL), manifest);
        var newer = manifest.toBuilder().versions(new Versions("1.34.4")).build();

        var plan = plan(RunKind.UPGRADE, newer, ALL);
        assertThat(ids(plan))
                .containsSubsequence(
                        "cp-1/KubeadmUpgradeApply",
                        "w-1/UpgradeKubelet",
                        "cluster/ApplyMachineDeployment/pool-a",
                        "cluster/RollOutMachines/pool-a",
                        "cluster/ApplyMachineDeployment/pool-b",
                        "cluster/RollOutMachines/pool-b");
        var last = plan.stages().get(plan.stages().size() - 2);
        assertThat(ids(plan)).as("pods of components may need the machines").endsWith("cluster/CheckReadiness");
        assertThat(last.title()).isEqualTo("Roll out machines");
        assertThat(last.lanes()).hasSize(1);
        carryOut(plan, newer);

        assertThat(kubelets()).hasSize(6).containsOnly("1.34.4");
        assertThat(ids(plan(RunKind.APPLY, newer, ALL))).isEmpty();
    }

    @Test
    void kubeOnesScopeCreatesMachinesOnlyWithTheClusterAndUpgradesThemOnlyOnRequest() {
        var kept = ALL.and(new RunScope(true, false, false, true, false));
        carryOut(plan(RunKind.APPLY, manifest, kept), manifest);
        assertThat(kubelets()).hasSize(6);
        var newer = with(manifest, 1, "pool-a", "pool-c").toBuilder()
                .versions(new Versions("1.34.4"))
                .build();

        carryOut(plan(RunKind.APPLY, newer, kept), newer);

        assertThat(kubelets()).hasSize(6).containsOnly("1.33.13");
        var last = plan(RunKind.APPLY, newer, kept);
        assertThat(ids(last)).isEmpty();
        assertThat(last.findings()).isEmpty();
        assertThat(last.warnings())
                .contains(
                        "MachineDeployment pool-c does not exist → to create it, add --create-machine-deployments",
                        "MachineDeployment pool-b remains at v1.33.13 → to replace its machines, add "
                                + "--upgrade-machine-deployments");

        var upgrade = ALL.and(new RunScope(true, true, false, true, false));
        carryOut(plan(RunKind.APPLY, newer, upgrade), newer);

        assertThat(kubelets()).as("both pools keep their size").hasSize(6).containsOnly("1.34.4");
        last = plan(RunKind.APPLY, newer, upgrade);
        assertThat(ids(last)).isEmpty();
        assertThat(last.findings()).isEmpty();
        assertThat(last.warnings()).anyMatch(warning -> warning.contains("pool-a differs from the manifest"));
    }

    @Test
    void skippedMachineDeploymentsAreNotDrift() {
        var none = ALL.and(new RunScope(false, false, true, false, false));

        carryOut(plan(RunKind.APPLY, manifest, none), manifest);

        assertThat(kubelets()).isEmpty();
        var last = plan(RunKind.APPLY, manifest, none);
        assertThat(ids(last)).isEmpty();
        assertThat(last.findings()).isEmpty();
    }

    @Test
    void hostsCanBePreparedWithoutCreatingTheCluster() {
        var prepare = ALL.and(new RunScope(false, false, false, false, true));
        var plan = plan(RunKind.APPLY, manifest, prepare);
        assertThat(ids(plan)).contains("w-1/PrepareOs").noneMatch(id -> id.matches(".*(KubeadmInit|Join|cluster/).*"));

        carryOut(plan, manifest);

        assertThat(ids(plan(RunKind.APPLY, manifest, prepare))).isEmpty();
        assertThat(ids(plan(RunKind.APPLY, manifest, ALL)))
                .contains("cp-1/KubeadmInit")
                .doesNotContain("w-1/PrepareOs");
    }

    @Test
    void removedPoolsAreDeletedOnRequestAndReportedOtherwise() {
        carryOut(plan(RunKind.INSTALL, manifest, ALL), manifest);
        var one = with(manifest, 5, "pool-a");

        var plan = plan(RunKind.APPLY, one, ALL);
        assertThat(ids(plan))
                .containsExactly("cluster/ApplyMachineDeployment/pool-a", "cluster/RollOutMachines/pool-a");
        assertThat(plan.findings())
                .extracting(finding -> finding.sentence())
                .containsExactly(
                        "cluster: MachineDeployment pool-b is no longer in the manifest but still has 3 machines");
        carryOut(plan, one);
        assertThat(kubelets()).hasSize(8);

        var removal = plan(RunKind.APPLY, one, RunOptions.of(new RunKind.ApplyOptions(ALL.fix(), true, false)));
        assertThat(ids(removal)).containsExactly("cluster/RemoveMachines/pool-b");
        carryOut(removal, one);
        assertThat(kubelets()).hasSize(5);
    }

    @Test
    void aReconcileReportsDriftThatItMayNotFix() {
        carryOut(plan(RunKind.INSTALL, manifest, ALL), manifest);
        var scaled = with(manifest, 4, "pool-a", "pool-b");

        var plan = plan(RunKind.RECONCILE, scaled, RunOptions.NONE);

        assertThat(ids(plan)).isEmpty();
        assertThat(plan.findings())
                .extracting(finding -> finding.kind())
                .containsExactly(DriftKind.machines, DriftKind.machines);
    }

    @Test
    void aMachineThatTheProviderRefusesEndsTheWaitingWithItsReason() throws IOException {
        fault("machines pool-a", "InsufficientResources: server limit of 10 reached");
        var plan = plan(RunKind.INSTALL, manifest, ALL);

        assertThatThrownBy(() -> carryOut(plan, manifest)).isInstanceOfSatisfying(OperatorException.class, e -> {
            assertThat(e.failure().kind()).isEqualTo(FailureKind.WAITING_FOR_DECISION);
            assertThat(e.failure().why())
                    .isEqualTo("machine pool-a-1: InsufficientResources: server limit of 10 reached");
            assertThat(e.failure().next()).contains("delete machine pool-a-1");
        });
        Files.delete(folder.resolve("faults/cluster.yaml"));
        carryOut(plan(RunKind.APPLY, manifest, ALL), manifest);
        assertThat(kubelets()).hasSize(6);
    }

    @Test
    void aMachineThatDoesNotJoinIsNamed() throws IOException {
        fault("join pool-a", "");

        assertThatThrownBy(() -> carryOut(plan(RunKind.INSTALL, manifest, ALL), manifest))
                .hasMessageContaining("machine pool-a-1 has an instance but no node after 10 minutes");
    }

    @Test
    void aNumberThatAnAutoscalerDecidesIsLeftAlone() {
        var scaled = autoscaled(2);
        carryOut(plan(RunKind.INSTALL, scaled, ALL), scaled);

        assertThat(ids(plan(RunKind.APPLY, autoscaled(7), ALL))).isEmpty();
    }

    private KubeOneCluster autoscaled(int replicas) {
        var annotations = Map.of("cluster.k8s.io/cluster-api-autoscaler-node-group-max-size", "9");
        return manifest.toBuilder()
                .dynamicWorkers(List.of(new DynamicWorker("pool-a", replicas, provider(annotations), null)))
                .build();
    }

    @Test
    void aResetDeletesMachinesFirstUnlessTheyAreKept() {
        carryOut(plan(RunKind.INSTALL, manifest, ALL), manifest);

        assertThat(ids(plan(
                        RunKind.RESET, manifest, RunOptions.of(new RunKind.ResetOptions(false, true, false, false)))))
                .noneMatch(id -> id.contains("RemoveMachines"));
        var plan = plan(RunKind.RESET, manifest, RunOptions.NONE);
        assertThat(plan.stages().stream().map(stage -> stage.title()))
                .startsWith("Back up the cluster", "Remove machines");
        plan.steps().filter(step -> step.name().equals("RemoveMachines")).forEach(step -> run(manifest, step));
        assertThat(kubelets()).isEmpty();
    }

    private List<String> kubelets() {
        return new SimulatedClusterApi(world, "demo")
                .facts().nodes().stream()
                        .filter(node -> node.labels().containsKey("machine-controller/owned-by"))
                        .map(node -> node.kubeletVersion())
                        .toList();
    }

    private static List<String> ids(Plan plan) {
        assertThat(plan.blockers()).isEmpty();
        return plan.steps().map(PlannedStep::id).toList();
    }

    private void fault(String what, String text) throws IOException {
        Files.createDirectories(folder.resolve("faults"));
        Files.writeString(
                folder.resolve("faults/cluster.yaml"), "failing: {\"" + what + "\": {text: \"" + text + "\"}}\n");
    }

    private Plan plan(RunKind kind, KubeOneCluster wanted, RunOptions options) {
        var look = new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "test", ""),
                new HostObserver(world.hosts(), OsCatalog.shipped(), new StepClock(time)),
                SimulatedServices.of(world),
                OsCatalog.shipped(),
                Notices.NONE);
        var hosts = wanted.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(wanted, host)))
                .toList();
        var api =
                look.observeApi(new ApiRequest(wanted, hosts, kind, ExampleCluster.addons(), false, false, List.of()));
        return look.plan(new PlanRequest(
                kind, wanted, ExampleCluster.addons(), new ClusterFacts(hosts, api, FormerHosts.NONE), options));
    }

    private void carryOut(Plan plan, KubeOneCluster wanted) {
        assertThat(plan.blockers()).isEmpty();
        fence++;
        plan.steps().forEach(step -> run(wanted, step));
    }

    private StepResult run(KubeOneCluster wanted, PlannedStep step) {
        var target = wanted.hosts().stream()
                .filter(host -> host.displayName().equals(step.host()))
                .findFirst()
                .orElseGet(wanted::leader);
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster("demo")
                .runId("run-" + fence)
                .fence(fence)
                .step(step)
                .target(target)
                .controlPlanes(wanted.controlPlane().hosts())
                .source(ObjectSource.of(step, wanted, ExampleCluster.addons()))
                .build();
        var services = SimulatedServices.of(world, EncryptedBackups.in(folder));
        return Steps.named(step.name()).run(new StepContext(input, services, time.progress(said::add)));
    }
}
