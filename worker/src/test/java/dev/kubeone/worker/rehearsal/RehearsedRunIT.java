package dev.kubeone.worker.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.activities.web.DirectWeb;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.MaintenanceWindow;
import dev.kubeone.model.manifest.UpgradeGates;
import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.RehearsalOrder;
import dev.kubeone.model.messages.RehearsalRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.ApproveEach;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.rehearsal.Rehearsal;
import dev.kubeone.model.rehearsal.Rehearsal.Question;
import dev.kubeone.model.rehearsal.Rehearsal.WaitKind;
import dev.kubeone.model.rehearsal.RehearsedStage;
import dev.kubeone.model.rehearsal.RehearsedStep;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.StepState;
import dev.kubeone.simulation.ExampleBundle;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.simulation.SimulatedWorld;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.step.StepServices;
import dev.kubeone.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Rehearses runs on three control plane nodes and three workers, using a complete server with time skipping. */
@Execution(CONCURRENT)
@Slow
class RehearsedRunIT {
    private static final Components COMPONENTS = new Components(new HelmTemplates());
    private static final Instant SATURDAY_NOON = Instant.parse("2027-03-06T12:00:00Z");

    @TempDir
    private Path folder;

    @Test
    void anUpgradeIsShownInItsOrderWithItsGates() {

        var rehearsal = rehearse(RunKind.UPGRADE, cluster(), "1.33.13", List.of(), Map.of(), RunOptions.NONE);

        assertThat(rehearsal.end()).as(String.valueOf(rehearsal.failure())).isEqualTo(RunState.DONE);
        assertThat(rehearsal.from()).isEqualTo("1.33.13");
        assertThat(rehearsal.startsAtMs())
                .isBetween(
                        SATURDAY_NOON.toEpochMilli(),
                        SATURDAY_NOON.plusSeconds(20).toEpochMilli());
        assertThat(rehearsal.stages())
                .extracting(RehearsedStage::title)
                .containsExactly(
                        "Fetch 1.34.4 on all hosts, back up the cluster",
                        "Upgrade control plane cp-1",
                        "Upgrade control plane cp-2",
                        "Upgrade control plane cp-3",
                        "Upgrade the kubelet of control plane cp-1",
                        "Upgrade the kubelet of control plane cp-2",
                        "Upgrade the kubelet of control plane cp-3",
                        "Upgrade workers, batch 1 of 3",
                        "Check workloads after batch 1 of 3",
                        "Upgrade workers, batch 2 of 3",
                        "Check workloads after batch 2 of 3",
                        "Upgrade workers, batch 3 of 3",
                        "Check workloads after batch 3 of 3",
                        "Check the cluster",
                        // CoreDNS is spread across nodes again, because an upgrade resets its Deployment to kubeadm's
                        // version.
                        "Reconcile addons",
                        "Check the deployed components");
        assertThat(rehearsal.stages())
                .flatExtracting(RehearsedStage::steps)
                .allMatch(step -> step.state() == StepState.DONE && step.endedAtMs() >= step.startedAtMs());
        assertThat(rehearsal.waits()).extracting(Rehearsal.Wait::kind).containsOnly(WaitKind.GATE);
        assertThat(rehearsal.waits())
                .anySatisfy(wait -> assertThat(wait.what()).contains("check that workloads are available"));
        assertThat(rehearsal.questions()).extracting(Question::asks).containsExactly("approval of the plan");
        // The simulated control plane nodes are upgraded sequentially and take over 30 seconds each.
        assertThat(rehearsal.durationMs()).isBetween(minutes(3), minutes(30));
        assertThat(rehearsal.windowMs()).isZero();
    }

    @Test
    void aBudgetWithoutRoomIsWaitedForOnTheWholeLadderAndThenAPersonIsAsked() {
        var rehearsal = rehearse(RunKind.UPGRADE, cluster(), "1.33.13", List.of("w-1"), Map.of(), RunOptions.NONE);

        assertThat(rehearsal.end()).as(String.valueOf(rehearsal.failure())).isEqualTo(RunState.DONE);
        assertThat(rehearsal.questions()).hasSize(2).last().satisfies(question -> {
            assertThat(question.asks())
                    .startsWith("w-1: drain the node: ")
                    .contains("budget assumed/budget allows no disruption");
            assertThat(question.answer()).contains("relax the budget").contains("force demo --step w-1/DrainNode");
            assertThat(question.assumed()).isEqualTo("fixed, then retry");
        });
        var drain = step(rehearsal, "w-1/DrainNode");
        var patience = cluster().drain();
        assertThat(drain.endedAtMs() - drain.startedAtMs())
                .isGreaterThan(1000L * (patience.waitSeconds() + patience.notifySeconds() + patience.retrySeconds()));
        assertThat(step(rehearsal, "w-2/DrainNode").startedAtMs()).isGreaterThan(drain.endedAtMs());
    }

    @Test
    void aWorkerThatTheFailureBudgetCoversIsLeftOutAsInTheRealRun() {
        var rehearsal = rehearse(RunKind.UPGRADE, cluster(), "1.33.13", List.of("w-3"), Map.of(), RunOptions.NONE);

        assertThat(rehearsal.end()).isEqualTo(RunState.DONE_IN_PART);
        assertThat(rehearsal.failure().why()).contains("quarantined: w-3", "assumed/budget");
        assertThat(rehearsal.questions()).hasSize(1);
        assertThat(step(rehearsal, "w-3/UpgradeKubelet").state()).isEqualTo(StepState.SKIPPED);
    }

    @Test
    void aMaintenanceWindowIsWaitedForWithSkippedTimeAndEachBatchIsApproved() {
        var window = new MaintenanceWindow(List.of("sunday"), "02:00", "04:00", "UTC");
        var policy = UpgradePolicy.DEFAULT.toBuilder()
                .maxUnavailable("2")
                .failureBudget("0")
                .windows(List.of(window))
                .build();
        var manifest = cluster().toBuilder().upgrade(policy).build();

        var rehearsal = rehearse(
                RunKind.UPGRADE,
                manifest,
                "1.33.13",
                List.of(),
                Map.of(),
                RunOptions.of(new RunKind.UpgradeOptions(List.of(ApproveEach.BATCH))));

        assertThat(rehearsal.end()).as(String.valueOf(rehearsal.failure())).isEqualTo(RunState.DONE);
        var windows = rehearsal.waits().stream()
                .filter(wait -> wait.kind() == WaitKind.WINDOW)
                .toList();
        assertThat(windows).hasSize(1);
        assertThat(windows.get(0).what()).isEqualTo("a maintenance window, before: Upgrade control plane cp-1");
        assertThat(Instant.ofEpochMilli(windows.get(0).untilMs()))
                .isBetween(Instant.parse("2027-03-07T02:00:00Z"), Instant.parse("2027-03-07T02:00:05Z"));
        assertThat(rehearsal.windowMs()).isGreaterThan(Duration.ofHours(13).toMillis());
        assertThat(rehearsal.workMs()).isLessThan(minutes(30));
        assertThat(rehearsal.questions())
                .extracting(Question::asks)
                .containsExactly(
                        "approval of the plan",
                        "approval: Upgrade workers, batch 1 of 2",
                        "approval: Upgrade workers, batch 2 of 2");
    }

    /** The URL is unreachable, which verifies that a rehearsal makes no external requests. */
    @Test
    void gatesOfTheManifestAreAmongTheWaits() {
        var gates = new UpgradeGates(
                3,
                5,
                600,
                List.of(new UpgradeGates.Http("shop", "http://127.0.0.1:1/healthz", 204)),
                List.of(new UpgradeGates.Job("smoke", "default", "smoke")));
        var policy = UpgradePolicy.DEFAULT.toBuilder()
                .maxUnavailable("2")
                .failureBudget("0")
                .gates(gates)
                .build();

        var rehearsal = rehearse(
                RunKind.UPGRADE,
                cluster().toBuilder().upgrade(policy).build(),
                "1.33.13",
                List.of(),
                Map.of(),
                RunOptions.NONE);

        assertThat(rehearsal.end()).as(String.valueOf(rehearsal.failure())).isEqualTo(RunState.DONE);
        assertThat(rehearsal.waits())
                .extracting(Rehearsal.Wait::what)
                .contains(
                        "cluster: check that shop responds, in: Check the manifest's gates before upgrading",
                        "cluster: run Job smoke, in: Check workloads after batch 2 of 2");
        assertThat(took(rehearsal, "cluster/CheckHttp/shop/batch-1")).isBetween(10_000L, 20_000L);
    }

    @Test
    void stepsTakeAsLongAsTheyUsuallyDoOnTheCluster() {
        var usual = Map.of("KubeadmUpgradeApply", minutes(7), "CheckComponents", minutes(3), "UpgradeKubelet", 2000L);

        var rehearsal = rehearse(RunKind.UPGRADE, cluster(), "1.33.13", List.of(), usual, RunOptions.NONE);

        assertThat(took(rehearsal, "cp-1/KubeadmUpgradeApply")).isBetween(minutes(7), minutes(8));
        assertThat(took(rehearsal, "cluster/CheckComponents")).isBetween(minutes(3), minutes(4));
        assertThat(took(rehearsal, "w-1/UpgradeKubelet")).isLessThan(15_000);
    }

    @Test
    void workersAreNotTakenToNeedAsLongAsControlPlanes() {
        var usual = Map.of(
                "KubeadmUpgradeNode", minutes(5),
                "KubeadmUpgradeNode@CONTROL_PLANE", minutes(7),
                "KubeadmUpgradeNode@WORKER", minutes(2));

        var rehearsal = rehearse(RunKind.UPGRADE, cluster(), "1.33.13", List.of(), usual, RunOptions.NONE);

        assertThat(took(rehearsal, "cp-2/KubeadmUpgradeNode")).isBetween(minutes(7), minutes(8));
        assertThat(took(rehearsal, "w-1/KubeadmUpgradeNode")).isBetween(minutes(2), minutes(3));
    }

    @Test
    void anInstallIsRehearsedOnBareHosts() {
        var rehearsal = rehearse(RunKind.INSTALL, cluster(), "", List.of(), Map.of(), RunOptions.NONE);

        assertThat(rehearsal.end()).as(String.valueOf(rehearsal.failure())).isEqualTo(RunState.DONE);
        assertThat(rehearsal.from()).isEmpty();
        assertThat(rehearsal.stages()).flatExtracting(RehearsedStage::steps).hasSizeGreaterThan(30);
    }

    /** The plan is based on the observed cluster, and the simulated hosts start in a matching state. */
    @Test
    void anUpgradeIsRehearsedFromAReleaseThatCannotBeInstalled() {
        var manifest = cluster();
        var request = request(RunKind.UPGRADE, manifest, "1.30.3", List.of(), Map.of(), RunOptions.NONE);

        var rehearsal = rehearse(new RehearsalOrder(request, facts(manifest)));

        assertThat(rehearsal.end()).as(String.valueOf(rehearsal.failure())).isEqualTo(RunState.DONE);
        assertThat(rehearsal.stages())
                .extracting(RehearsedStage::title)
                .contains("Upgrade control plane cp-3 to 1.31.4");
    }

    @Test
    void anUpgradeThatWasBrokenOffIsRehearsedFromWhereItIs() {
        var manifest = cluster();
        var seen = new StartingCluster(
                StartingCluster.at("1.33.13", manifest),
                ExampleCluster.addons(),
                Secrets.WITHOUT_KEY,
                COMPONENTS,
                folder.resolve("real"),
                Instant.now());
        seen.install();
        seen.move(manifest.hosts().get(0), "1.34.4", "");
        seen.move(manifest.hosts().get(1), "1.34.4", "");
        var request = request(RunKind.UPGRADE, manifest, "", List.of(), Map.of(), RunOptions.NONE);

        var rehearsal = rehearse(new RehearsalOrder(request, facts(manifest)));

        assertThat(rehearsal.end()).as(String.valueOf(rehearsal.failure())).isEqualTo(RunState.DONE);
        assertThat(rehearsal.observed()).isTrue();
        assertThat(rehearsal.from()).isEqualTo("1.33.13 to 1.34.4");
        assertThat(rehearsal.stages())
                .extracting(RehearsedStage::title)
                .contains("Upgrade control plane cp-3")
                .doesNotContain("Upgrade control plane cp-1", "Upgrade control plane cp-2");
    }

    @Test
    void aHostThatIsSilentIsNamedAndTheModelsBeginOneMinorBelow() {
        var manifest = cluster();
        var why = new Failure(FailureKind.HOST_UNREACHABLE, "look", "w-3", "no route to host", "");
        var facts = new ClusterFacts(
                manifest.hosts().stream()
                        .map(host -> HostFacts.unreachable(host.displayName(), why))
                        .toList(),
                ApiFacts.NONE,
                FormerHosts.NONE);
        var request = request(RunKind.UPGRADE, manifest, "", List.of(), Map.of(), RunOptions.NONE);

        var rehearsal = rehearse(new RehearsalOrder(request, facts));

        assertThat(rehearsal.end()).isEqualTo(RunState.DONE);
        assertThat(rehearsal.from()).startsWith("1.33.");
        assertThat(rehearsal.basis())
                .isEqualTo("a Kubernetes " + rehearsal.from()
                        + " cluster, assumed, because not every host could be observed (cp-1: no route to host)");
    }

    private ClusterFacts facts(KubeOneCluster manifest) {
        var world = new SimulatedWorld(folder.resolve("real/simulated"), 1);
        var services = new StepServices(
                world.hosts(),
                world.apis(),
                EncryptedBackups.in(folder.resolve("real")),
                Secrets.WITHOUT_KEY,
                new DirectWeb(),
                COMPONENTS);
        var look = new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "", ""),
                new HostObserver(world.hosts(), OsCatalog.shipped()),
                services,
                OsCatalog.shipped(),
                Notices.NONE);
        var hosts = manifest.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(manifest, host)))
                .toList();
        return new ClusterFacts(
                hosts,
                look.observeApi(
                        new ApiRequest(manifest, hosts, RunKind.UPGRADE, FileBundle.EMPTY, false, false, List.of())),
                FormerHosts.NONE);
    }

    @Test
    void anUpgradeFromABundlePushesAndPrunes() throws IOException {
        var manifest =
                ExampleBundle.bundled(ExampleCluster.named("demo", "1.35.4", 1), "1.34.4", "debian-bookworm", folder);

        var rehearsal = rehearse(RunKind.UPGRADE, manifest, "1.34.4", List.of(), Map.of(), RunOptions.NONE);

        assertThat(step(rehearsal, "w-1/PushImages").endedAtMs())
                .isLessThan(step(rehearsal, "w-1/PruneBundle").startedAtMs());
    }

    private static RehearsedStep step(Rehearsal rehearsal, String id) {
        return rehearsal.stages().stream()
                .flatMap(stage -> stage.steps().stream())
                .filter(step -> step.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no step " + id));
    }

    private static long took(Rehearsal rehearsal, String id) {
        var step = step(rehearsal, id);
        return step.endedAtMs() - step.startedAtMs();
    }

    private Rehearsal rehearse(
            RunKind kind,
            KubeOneCluster manifest,
            String from,
            List<String> held,
            Map<String, Long> usual,
            RunOptions options) {
        var request = request(kind, manifest, from, held, usual, options);
        return rehearse(new RehearsalOrder(request, new ClusterFacts(List.of(), ApiFacts.NONE, FormerHosts.NONE)));
    }

    private Rehearsal rehearse(RehearsalOrder order) {
        return new RehearsedRun(Rehearsals.simulable(order), Secrets.WITHOUT_KEY, COMPONENTS, folder.resolve("own"))
                .rehearsal();
    }

    private static RehearsalRequest request(
            RunKind kind,
            KubeOneCluster manifest,
            String from,
            List<String> held,
            Map<String, Long> usual,
            RunOptions options) {
        var run = new RunRequest(manifest, ExampleCluster.addons(), true, false, "tester@test", options);
        return new RehearsalRequest(kind, run, from, SATURDAY_NOON.toEpochMilli(), held, usual);
    }

    private static KubeOneCluster cluster() {
        return ExampleCluster.named("demo", "1.34.4", 3);
    }

    private static long minutes(int count) {
        return Duration.ofMinutes(count).toMillis();
    }
}
