package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.CloudProviderBuilder;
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
import dev.kubeone.steps.step.StepContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallOnSimulatedHostsTest {
    private KubeOneCluster manifest = ExampleCluster.named("demo");
    private String runId = "run-1";

    @TempDir
    Path folder;

    private SimulatedWorld world;

    @BeforeEach
    void makeWorld() {
        world = new SimulatedWorld(folder, 2000);
    }

    @Test
    void afterAllStepsOfAnInstallThereIsNothingLeftToDo() {
        var plan = plan();
        assertThat(plan.blockers()).isEmpty();
        var names = new TreeSet<String>();
        plan.steps().forEach(step -> names.add(step.name()));
        assertThat(names)
                .containsExactly(
                        "ApplyAddons",
                        "ApplyComponent",
                        "ApproveServingCertificate",
                        "CheckComponents",
                        "CheckPodNetwork",
                        "CheckReadiness",
                        "ConfigureKubelet",
                        "ConfigureRepositories",
                        "ConfigureUpkeep",
                        "ConfigureWatchdog",
                        "InstallContainerd",
                        "InstallKubernetes",
                        "JoinControlPlane",
                        "JoinWorker",
                        "KubeadmInit",
                        "PrepareOs",
                        "PullImages",
                        "RecordFiles",
                        "SetNodeMetadata",
                        "TakeBackup");

        plan.steps().forEach(this::run);

        assertThat(plan()).satisfies(after -> {
            assertThat(after.steps().map(step -> step.id() + ": " + step.reason()))
                    .isEmpty();
            assertThat(after.nothingToDo()).isTrue();
        });
    }

    @Test
    void nodesOfAProviderAreThereWhenItsControllerKnowsThem() {
        manifest = onHetzner();
        var plan = plan();
        assertThat(plan.steps().map(PlannedStep::id))
                .containsSubsequence(
                        "cluster/ApplyComponent/ccm-hetzner", "cluster/CheckCloudNodes", "cluster/CheckComponents");
        assertThat(plan.steps().map(PlannedStep::id)).contains("cluster/ApplyComponent/csi-hetzner");

        plan.steps().forEach(this::run);

        assertThat(plan().steps().map(step -> step.id() + ": " + step.reason())).isEmpty();
    }

    /** Clusters created by older versions have a provider in the manifest but none of its components. */
    @Test
    void nodesThatRegisteredWithoutTheControllerMeetItLater() {
        plan().steps().forEach(this::run);
        runId = "run-2";
        manifest = onHetzner();
        var plan = plan();
        assertThat(plan.steps().map(PlannedStep::id))
                .contains("cp-1/ConfigureKubelet", "w-1/ConfigureKubelet", "cluster/CheckCloudNodes");

        plan.steps().forEach(this::run);

        assertThat(plan().steps().map(step -> step.id() + ": " + step.reason())).isEmpty();
    }

    private KubeOneCluster onHetzner() {
        return manifest.toBuilder()
                .cloudProvider(CloudProviderBuilder.builder()
                        .cloudConfig("")
                        .csiConfig("")
                        .secretProviderClassName("")
                        .hetzner(new CloudProvider.Hetzner("1", null))
                        .external(true)
                        .build())
                .build();
    }

    @Test
    void aStepThatIsRunAgainInTheSameRunIsAnsweredFromTheLedger() {
        var step = plan().steps().findFirst().orElseThrow();
        assertThat(run(step).changed()).isTrue();
        assertThat(run(step).message()).isEqualTo("already completed");
    }

    private Plan plan() {
        var look = new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "test", ""),
                new HostObserver(world.hosts(), OsCatalog.shipped()),
                SimulatedServices.of(world),
                OsCatalog.shipped(),
                Notices.NONE);
        var hosts = manifest.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(manifest, host)))
                .toList();
        var api = look.observeApi(
                new ApiRequest(manifest, hosts, RunKind.INSTALL, ExampleCluster.addons(), false, false, List.of()));
        return look.plan(new PlanRequest(
                RunKind.INSTALL,
                manifest,
                ExampleCluster.addons(),
                new ClusterFacts(hosts, api, FormerHosts.NONE),
                RunOptions.NONE));
    }

    private StepResult run(PlannedStep step) {
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster("demo")
                .runId(runId)
                .fence(1)
                .step(step)
                .target(target(step))
                .controlPlanes(manifest.controlPlane().hosts())
                .source(ObjectSource.of(step, manifest, ExampleCluster.addons()))
                .build();
        List<String> output = new ArrayList<>();
        return Steps.named(step.name()).run(new StepContext(input, SimulatedServices.of(world), output::add));
    }

    private HostConfig target(PlannedStep step) {
        return manifest.hosts().stream()
                .filter(host -> host.displayName().equals(step.host()))
                .findFirst()
                .orElseGet(manifest::leader);
    }
}
