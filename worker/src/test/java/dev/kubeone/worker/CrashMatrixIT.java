package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.kubeone.activities.kubernetes.Archives;
import dev.kubeone.activities.kubernetes.RealReleases;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.run.RunState;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.step.Step;
import dev.kubeone.testing.NeedsLab;
import dev.kubeone.testing.Tier;
import io.temporal.api.common.v1.WorkflowExecution;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/**
 * Repeatedly kills the worker (kill -9) at critical points of one run and restarts it immediately. The run must finish,
 * and no job on a host may run twice.
 *
 * <p>Each kind of step is hit once at its end and once in its middle. Kinds that finish together share a kill. With
 * {@code -Dkubeone.crash=all}, the worker is killed at the end of every step instead, which takes minutes.
 */
@Execution(CONCURRENT)
class CrashMatrixIT {
    private static final boolean ALL = "all".equals(System.getProperty("kubeone.crash"));

    /** Steps that run as jobs on hosts, so the ledger shows when they are in progress. */
    private static final Set<String> JOBS = Set.of(
            "PrepareOs",
            "ConfigureRepositories",
            "InstallContainerd",
            "InstallKubernetes",
            "PullImages",
            "ConfigureKubelet",
            "KubeadmInit",
            "JoinControlPlane",
            "JoinWorker",
            "ConfigureUpkeep",
            "ConfigureWatchdog",
            "RecordFiles",
            "CheckPodNetwork");

    @Test
    void killedWheneverAStepOfADefaultInstallEnds(@TempDir Path folder) {
        try (var site = new Site(folder, 25)) {
            var steps = Steps.all().map(Step::name).collect(Collectors.toCollection(TreeSet::new));
            var run = start(site);
            var tail = site.tail(run);
            var hit = new TreeSet<String>();
            while (!tail.over()) {
                var ended = tail.completed().stream().filter(steps::contains).toList();
                if ((hit.addAll(ended) || (ALL && !ended.isEmpty())) && !tail.over()) {
                    site.replaceWorker();
                }
            }
            assertThat(hit)
                    .containsAll(JOBS)
                    .hasSameElementsAs(site.result(run, 120).steps().stream()
                            .map(step -> step.name())
                            .toList());
            assertWhole(site, run, "killed-at-step-ends");
        }
    }

    @Test
    @Tag(Tier.NIGHTLY)
    void killedInTheMiddleOfEveryKindOfJob(@TempDir Path folder) {
        try (var site = new Site(folder, 5)) {
            var run = start(site);
            var hit = new TreeSet<String>();
            var deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
            while (!hit.containsAll(JOBS)) {
                assertThat(System.nanoTime()).as("jobs hit so far: " + hit).isLessThan(deadline);
                if (hit.addAll(site.journals().runningNow())) {
                    site.replaceWorker();
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(25));
            }
            assertWhole(site, run, "killed-in-the-middle");
        }
    }

    /** Helm waits for a pod that becomes ready only after the kill. The test simulates the kubelet. */
    @Test
    @NeedsLab
    void killedInsideARealHelmInstallAndUpgrade(@TempDir Path folder, @TempDir Path apiFolder) throws IOException {
        var manifest = ExampleCluster.named("demo", "1.34.4", 0).toBuilder()
                .helmReleases(List.of(
                        new HelmRelease("./web", "", "", "", "web", "shop", true, false, "5m", List.of(), null)))
                .build();
        try (var api = RealReleases.start(apiFolder);
                var site = new Site(folder, 200, Map.of(RealHelmWorker.KUBECONFIG, api.kubeconfig()))) {
            site.useWorker(RealHelmWorker.class);
            site.startWorker();
            var histories = new ArrayList<List<String>>();
            for (var pod : List.of("installed", "upgraded")) {
                var run = site.start(manifest, chartWith(pod));
                Awaitility.await("Helm to create the pod")
                        .atMost(Duration.ofMinutes(3))
                        .until(() -> api.podUid("shop", pod).isPresent() || site.closed(run));
                var uid = api.podUid("shop", pod);
                assertThat(uid).as(() -> site.status(run).toString()).isPresent();

                site.replaceWorker();
                histories.add(api.history("shop"));
                api.reportReady("shop", pod);

                assertThat(site.result(run, 60).state()).isEqualTo(RunState.DONE);
                assertThat(api.podUid("shop", pod)).isEqualTo(uid);
                histories.add(api.history("shop"));
            }
            assertThat(histories)
                    .containsExactly(
                            List.of("pending-install"),
                            List.of("deployed"),
                            List.of("deployed", "pending-upgrade"),
                            List.of("superseded", "failed", "deployed"));
        }
    }

    private static FileBundle chartWith(String pod) {
        var chart = Archives.chart(Map.of(
                "templates/pod.yaml",
                "apiVersion: v1\nkind: Pod\nmetadata: {name: " + pod
                        + "}\nspec: {containers: [{name: a, image: web}]}\n"));
        return ExampleCluster.addons().with(NamedFiles.pack(Map.of(NamedFile.helmChart(0), chart)));
    }

    private static WorkflowExecution start(Site site) {
        site.startWorker();
        return site.start(ExampleCluster.named("demo"));
    }

    private static void assertWhole(Site site, WorkflowExecution run, String name) {
        assertThat(site.result(run, 120).state()).isEqualTo(RunState.DONE);
        site.journals().assertEachJobRanOnce(SimulatedClusterIT.JOBS);
        site.keepHistory(run, name);
        assertThat(site.secondRun(ExampleCluster.named("demo"))).isEqualTo(RunState.NOTHING_TO_DO);
    }
}
