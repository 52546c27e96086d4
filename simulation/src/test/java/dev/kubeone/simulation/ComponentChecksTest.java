package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.ClusterNetworkBuilder;
import dev.kubeone.model.manifest.Cni;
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
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepTime;
import dev.kubeone.steps.workloads.AwaitSystemWorkloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run succeeds only if the built-in components that it deployed work. */
class ComponentChecksTest {
    private static final String READINESS = "cluster/CheckReadiness";
    private static final String POLICY = "w-1/CheckNetworkPolicy";

    private final FileBundle addons = ExampleCluster.addons();
    private KubeOneCluster manifest = canal(1450);

    @TempDir
    Path folder;

    private SimulatedWorld world;

    @BeforeEach
    void install() {
        world = new SimulatedWorld(folder, 2000);
        var steps = plan(RunKind.INSTALL);
        assertThat(steps).extracting(PlannedStep::id).containsSubsequence(READINESS, POLICY);
        steps.forEach(step -> run(step, StepTime.REAL));
    }

    @Test
    void aComponentThatIsNotReadyStopsTheRunWithThePodsReason() throws IOException {
        var gate = afterChangingCanal(READINESS);
        fault("pod kube-system/canal", "pod canal-x7k on w-1: Readiness probe failed");

        assertThatThrownBy(() -> run(gate, new SkippedTime())).isInstanceOfSatisfying(OperatorException.class, e -> {
            assertThat(e.failure().why())
                    .isEqualTo("component canal is not ready: pod canal-x7k on w-1: Readiness probe failed");
            assertThat(e.failure().kind().retryable()).isFalse();
        });
    }

    @Test
    void aComponentThatTheRunDoesNotTouchDoesNotStopIt() throws IOException {
        assertThat(plan(RunKind.APPLY)).isEmpty();
        var gate = afterChangingCanal(READINESS);
        fault("pod kube-system/metrics-server", "CrashLoopBackOff");

        assertThat(run(gate, new SkippedTime()).message()).isEqualTo("1 component ready");
    }

    @Test
    void anAddonThatIsNotReadyIsAWarning() throws IOException {
        SimulatedApiState.change(
                world.directory(),
                "demo",
                record -> record.withApplied(SimulatedApiStore.without(record.applied(), "user-addons")));
        var gate = step(plan(RunKind.APPLY), READINESS);
        fault("pod kube-system/pod-network", "ImagePullBackOff");

        assertThat(run(gate, new SkippedTime()).warnings())
                .containsExactly(
                        "addon workload DaemonSet/pod-network in namespace kube-system is not ready: ImagePullBackOff");
    }

    @Test
    void aDenyPolicyThatIsIgnoredStopsTheRun() throws IOException {
        var gate = afterChangingCanal(POLICY);
        assertThat(run(gate, new SkippedTime()).message())
                .isEqualTo("a deny policy blocks traffic to the CoreDNS pod on cp-1");
        fault("network policies", "");

        assertThatThrownBy(() -> run(gate, new SkippedTime()))
                .hasMessageContaining("canal to enforce a deny policy on w-1");
        assertThat(SimulatedApiState.read(world.directory(), "demo").probes()).isEmpty();
    }

    @Test
    void aSystemWorkloadThatDoesNotReturnAfterAnOutageIsAwaitedAndThenAWarning() {
        var gate = Need.of(new AwaitSystemWorkloads(), "after an outage")
                .inputs(new AwaitSystemWorkloads.Inputs(20))
                .planned()
                .orElseThrow();
        var time = new SkippedTime();
        var began = time.now();
        assertThat(run(gate, time).warnings()).isEmpty();
        assertThat(time.now()).isEqualTo(began);

        var neverStarted = Map.of("kube-system/metrics-server", Long.MAX_VALUE, "shop/web", Long.MAX_VALUE);
        SimulatedApiState.change(
                world.directory(),
                "demo",
                record -> record.withObjects(record.objects(), neverStarted, record.podNetworkSinceMs()));

        assertThat(run(gate, time).warnings())
                .containsExactly(
                        "Deployment kube-system/metrics-server is unavailable: 0 of 1 replicas of metrics-server are available");
        assertThat(time.now()).isAfterOrEqualTo(began.plusSeconds(20));
    }

    @Test
    void anAggregatedApiIsAwaitedAlthoughAllPodsAreAvailable() throws IOException {
        var gate = new AwaitSystemWorkloads().planned("after a restore").orElseThrow();
        var time = new SkippedTime();
        var began = time.now();
        fault("aggregated api", "APIService v1beta1.metrics.k8s.io is unavailable");

        assertThat(run(gate, time).warnings()).containsExactly("APIService v1beta1.metrics.k8s.io is unavailable");
        assertThat(time.now()).isAfterOrEqualTo(began.plusSeconds(360));
    }

    @Test
    void anUnreadyPodIsAwaitedAlthoughItsWorkloadStillCountsIt() throws IOException {
        var gate = new AwaitSystemWorkloads().planned("after a restore").orElseThrow();
        fault("pod kube-system/metrics-server", "CrashLoopBackOff");

        assertThat(run(gate, new SkippedTime()).warnings())
                .containsExactly("pod kube-system/metrics-server is not ready");
    }

    private PlannedStep afterChangingCanal(String id) {
        manifest = canal(1400);
        return step(plan(RunKind.APPLY), id);
    }

    private static KubeOneCluster canal(int mtu) {
        var example = ExampleCluster.named("demo");
        return example.toBuilder()
                .clusterNetwork(ClusterNetworkBuilder.builder(example.clusterNetwork())
                        .cni(new Cni(new Cni.Canal(mtu), null, null, null, null))
                        .build())
                .build();
    }

    private void fault(String what, String text) throws IOException {
        Files.createDirectories(folder.resolve("faults"));
        Files.writeString(
                folder.resolve("faults/cluster.yaml"), "failing: {\"" + what + "\": {text: \"" + text + "\"}}\n");
    }

    private static PlannedStep step(List<PlannedStep> steps, String id) {
        return steps.stream().filter(step -> step.id().equals(id)).findFirst().orElseThrow();
    }

    private List<PlannedStep> plan(RunKind kind) {
        var look = new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "test", ""),
                new HostObserver(world.hosts(), OsCatalog.shipped()),
                SimulatedServices.of(world),
                OsCatalog.shipped(),
                Notices.NONE);
        var hosts = manifest.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(manifest, host)))
                .toList();
        var facts = new ClusterFacts(
                hosts,
                look.observeApi(new ApiRequest(manifest, hosts, kind, addons, false, false, List.of())),
                FormerHosts.NONE);
        var plan = look.plan(new PlanRequest(
                kind, manifest, addons, facts, RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class))));
        assertThat(plan.blockers()).isEmpty();
        return plan.steps().toList();
    }

    private StepResult run(PlannedStep step, StepTime time) {
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster("demo")
                .runId("run-1")
                .fence(1)
                .step(step)
                .target(manifest.hosts().stream()
                        .filter(host -> host.displayName().equals(step.host()))
                        .findFirst()
                        .orElseGet(manifest::leader))
                .controlPlanes(manifest.controlPlane().hosts())
                .source(ObjectSource.of(step, manifest, addons))
                .build();
        var progress = new Progress() {
            @Override
            public void line(String line) {}

            @Override
            public StepTime time() {
                return time;
            }
        };
        return Steps.named(step.name()).run(new StepContext(input, SimulatedServices.of(world), progress));
    }
}
