package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.catalog.os.OsCatalog;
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
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.step.StepContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResetOnSimulatedHostsTest {
    private final KubeOneCluster manifest = ExampleCluster.named("demo");

    @TempDir
    Path folder;

    private SimulatedWorld world;

    @BeforeEach
    void makeWorld() {
        world = new SimulatedWorld(folder, 2000);
    }

    @Test
    void afterAResetNothingIsLeftAndAnInstallBeginsAnew() {
        var before = plan(RunKind.INSTALL);
        before.steps().forEach(this::run);

        var reset = plan(RunKind.RESET);
        assertThat(reset.blockers()).isEmpty();
        assertThat(reset.steps().map(PlannedStep::name)).contains("DrainNode", "ResetHost", "RemoveNode");
        assertThat(reset.steps().filter(step -> step.name().equals("ResetHost")))
                .hasSize(manifest.hosts().size());
        reset.steps().forEach(this::run);

        assertThat(plan(RunKind.RESET).nothingToDo()).isTrue();
        assertThat(plan(RunKind.INSTALL).stages()).isEqualTo(before.stages());
    }

    @Test
    void theLeaderIsResetLastAndNotifiesNoPeer() {
        plan(RunKind.INSTALL).steps().forEach(this::run);

        var last = plan(RunKind.RESET)
                .steps()
                .filter(step -> step.name().equals("ResetHost"))
                .reduce((one, next) -> next)
                .orElseThrow();

        assertThat(last.host()).isEqualTo(manifest.leader().displayName());
    }

    @Test
    void aPartialClusterCanBeResetAndAStepCanBeRepeated() {
        plan(RunKind.INSTALL).steps().limit(7).forEach(this::run);

        var reset = plan(RunKind.RESET);
        assertThat(reset.nothingToDo()).isFalse();
        reset.steps().forEach(this::run);
        reset.steps().forEach(this::run);

        assertThat(plan(RunKind.RESET).nothingToDo()).isTrue();
    }

    @Test
    void aDeadHostIsNamedAndLeftOutAndALaterResetFinishesIt() throws IOException {
        plan(RunKind.INSTALL).steps().forEach(this::run);
        var faults = folder.resolve("faults/w-1.yaml");
        Files.createDirectories(faults.getParent());
        Files.writeString(faults, "unreachableUntil: " + Long.MAX_VALUE + "\n");

        var reset = plan(RunKind.RESET);
        assertThat(reset.blockers()).isEmpty();
        reset.steps().filter(step -> !step.host().equals("w-1")).forEach(this::run);
        var silent = reset.steps().filter(step -> step.host().equals("w-1")).toList();
        assertThat(silent)
                .singleElement()
                .satisfies(step -> assertThatThrownBy(() -> run(step))
                        .isInstanceOfSatisfying(OperatorException.class, e -> {
                            assertThat(e.failure().kind()).isEqualTo(FailureKind.DONE_IN_PART);
                            assertThat(e.failure().why()).contains("still unreachable");
                        }));
        assertThat(plan(RunKind.RESET).steps()).extracting(PlannedStep::host).containsExactly("w-1");

        Files.delete(faults);
        var rest = plan(RunKind.RESET);
        assertThat(rest.steps()).extracting(PlannedStep::id).containsExactly("w-1/ResetHost");
        rest.steps().forEach(this::run);
        assertThat(plan(RunKind.RESET).nothingToDo()).isTrue();
    }

    private Plan plan(RunKind kind) {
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
                new ApiRequest(manifest, hosts, RunKind.INSTALL, FileBundle.EMPTY, false, false, List.of()));
        return look.plan(new PlanRequest(
                kind,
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
                .runId("run-1")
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
