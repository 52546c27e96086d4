package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.FindingsRequest;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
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
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReconcileOnSimulatedHostsTest {
    private static final Set<DriftKind> NOTHING = Set.of();
    private final KubeOneCluster manifest = ExampleCluster.named("demo");

    @TempDir
    Path folder;

    private final SkippedTime time = new SkippedTime();
    private SimulatedWorld world;
    private ObservationActivitiesImpl look;

    @BeforeEach
    void makeWorld() {
        world = new SimulatedWorld(folder, time, JobTimes.OF_MODELS);
        look = new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "test", ""),
                new HostObserver(world.hosts(), OsCatalog.shipped(), new StepClock(time)),
                SimulatedServices.of(world),
                OsCatalog.shipped(),
                Notices.NONE);
    }

    @Test
    void withoutAClusterThereIsNothingToReconcile() {
        assertThat(plan(RunKind.RECONCILE, NOTHING).blockers())
                .extracting(Blocker::guard)
                .contains("ClusterExists");
    }

    @Test
    void aNewClusterHasNoDrift() {
        plan(RunKind.INSTALL, NOTHING).steps().forEach(this::run);

        var plan = plan(RunKind.RECONCILE, EnumSet.allOf(DriftKind.class));

        assertThat(plan.findings()).isEmpty();
        assertThat(plan.nothingToDo()).isTrue();
    }

    @Test
    void driftIsReportedOrRepairedAsRequested() throws IOException {
        plan(RunKind.INSTALL, NOTHING).steps().forEach(this::run);
        fault("w-1", "facts: {sysctl.net.ipv4.ip_forward: \"0\"}\n");
        fault(
                "cp-2",
                "facts: {record.drift: 'changed|/etc/kubernetes/manifests/kube-apiserver.yaml|- --profiling=true|"
                        + "- --profiling=false'}\n");

        var reported = plan(RunKind.RECONCILE, NOTHING);
        assertThat(reported.nothingToDo()).isTrue();
        assertThat(reported.findings())
                .extracting(Finding::sentence)
                .containsExactly(
                        "cp-2: a line in /etc/kubernetes/manifests/kube-apiserver.yaml is \"- --profiling=true\","
                                + " not \"- --profiling=false\"",
                        "w-1: net.ipv4.ip_forward is 0, not 1");

        var fixed = plan(RunKind.RECONCILE, EnumSet.of(DriftKind.files));
        assertThat(fixed.steps())
                .extracting(PlannedStep::id)
                .containsExactly("cp-2/RestoreFiles", "cp-2/CheckControlPlane");
        assertThat(fixed.findings()).extracting(Finding::kind).containsExactly(DriftKind.os);
        fixed.steps().forEach(this::run);
    }

    @Test
    void fixingPackagesAlsoRepairsRepositories() throws IOException {
        plan(RunKind.INSTALL, NOTHING).steps().forEach(this::run);
        fault("w-1", "facts: {file./etc/apt/sources.list.d/kubeone-kubernetes.list: abc}\n");

        assertThat(plan(RunKind.RECONCILE, EnumSet.of(DriftKind.packages)).steps())
                .extracting(PlannedStep::id)
                .containsExactly("w-1/ConfigureRepositories");
    }

    @Test
    void anUnreachableHostIsAFindingAndTheOthersAreReconciled() throws IOException {
        plan(RunKind.INSTALL, NOTHING).steps().forEach(this::run);
        fault("cp-3", "unreachableUntil: " + Long.MAX_VALUE + "\n");
        fault("w-1", "facts: {sysctl.net.ipv4.ip_forward: \"0\"}\n");

        var plan = plan(RunKind.RECONCILE, EnumSet.allOf(DriftKind.class));

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.findings()).extracting(Finding::id).contains("cp-3/silent");
        assertThat(plan.steps()).extracting(PlannedStep::id).containsExactly("w-1/PrepareOs");
    }

    @Test
    void anEmptyInstallReportsAStoppedEtcdMember() {
        plan(RunKind.INSTALL, NOTHING).steps().forEach(this::run);
        assertThat(plan(RunKind.INSTALL, NOTHING).findings()).isEmpty();
        var facts = facts(RunKind.INSTALL);
        var api = facts.api().toBuilder().etcdMembers(List.of("cp-1", "cp-3")).build();

        var plan = plan(RunKind.INSTALL, NOTHING, new ClusterFacts(facts.hosts(), api, FormerHosts.NONE));

        assertThat(plan.nothingToDo()).isTrue();
        assertThat(plan.findings())
                .extracting(Finding::sentence)
                .containsExactly("cp-2: its etcd member is not running or not ready");
    }

    @Test
    void recordsWhenDriftBeganAndForgetsResolvedDrift() throws IOException {
        plan(RunKind.INSTALL, NOTHING).steps().forEach(this::run);
        fault("w-1", "facts: {sysctl.net.ipv4.ip_forward: \"0\"}\n");
        var first = plan(RunKind.RECONCILE, NOTHING);
        assertThat(first.findings()).extracting(Finding::sinceMs).containsExactly(0L);

        look.rememberFindings(new FindingsRequest(manifest, first.findings()));
        var since = plan(RunKind.RECONCILE, NOTHING).findings().get(0).sinceMs();
        assertThat(since).isPositive();
        look.rememberFindings(new FindingsRequest(manifest, first.findings()));
        assertThat(plan(RunKind.RECONCILE, NOTHING).findings().get(0).sinceMs()).isEqualTo(since);

        look.rememberFindings(new FindingsRequest(manifest, List.of()));
        assertThat(plan(RunKind.RECONCILE, NOTHING).findings().get(0).sinceMs()).isZero();
    }

    private void fault(String host, String yaml) throws IOException {
        var faults = folder.resolve("faults/" + host + ".yaml");
        Files.createDirectories(faults.getParent());
        Files.writeString(faults, yaml);
    }

    private Plan plan(RunKind kind, Set<DriftKind> fix) {
        return plan(kind, fix, facts(kind));
    }

    private Plan plan(RunKind kind, Set<DriftKind> fix, ClusterFacts facts) {
        return look.plan(new PlanRequest(kind, manifest, ExampleCluster.addons(), facts, RunOptions.NONE.withFix(fix)));
    }

    private ClusterFacts facts(RunKind kind) {
        var hosts = manifest.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(manifest, host)))
                .toList();
        var api = look.observeApi(
                new ApiRequest(manifest, hosts, kind, ExampleCluster.addons(), false, false, List.of()));
        return new ClusterFacts(hosts, api, FormerHosts.NONE);
    }

    private void run(PlannedStep step) {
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
        Steps.named(step.name()).run(new StepContext(input, SimulatedServices.of(world), time.progress(line -> {})));
    }

    private HostConfig target(PlannedStep step) {
        return manifest.hosts().stream()
                .filter(host -> host.displayName().equals(step.host()))
                .findFirst()
                .orElseGet(manifest::leader);
    }
}
