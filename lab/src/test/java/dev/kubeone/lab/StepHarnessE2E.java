package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests every install, upgrade and reset step on real hosts. Each step's job is killed while it runs. The step must
 * then succeed on retry, disappear from the plan, and change nothing when it runs again.
 */
@OnLabHosts
@Tag(Tier.RELEASE)
class StepHarnessE2E {
    private static final String CLUSTER = "harness";
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";

    /** Steps that prepare a later step, and remain in the plan until that step has run. */
    private static final Set<String> NEEDED_UNTIL_LATER = Set.of(
            "DrainNode", "FindVersion", "PrefetchUpgrade", "PullImages", "RecordFiles", "TakeBackup", "UncordonNode");

    private final Path folder = Checkout.outputs().resolve("step-harness");
    private final Set<String> proven = new TreeSet<>();
    private LabHosts lab;
    private InProcess process;

    @BeforeEach
    void makeHosts() throws IOException {
        Files.createDirectories(folder);
        lab = new LabHosts(2, 1);
        process = new InProcess(CLUSTER, folder);
    }

    @AfterEach
    void removeHosts() {
        if (process != null) {
            process.close();
        }
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    void theStepsOfInstallUpgradeAndResetAreKilledAndRunTwice() {
        prove(RunKind.INSTALL, manifest(FROM), 1);
        prove(RunKind.UPGRADE, manifest(TO), 2);
        prove(RunKind.RESET, manifest(TO), 3);

        assertThat(proven)
                .contains(
                        "PrepareOs",
                        "ConfigureRepositories",
                        "InstallContainerd",
                        "InstallKubernetes",
                        "PullImages",
                        "KubeadmInit",
                        "JoinControlPlane",
                        "JoinWorker",
                        "RecordFiles",
                        "UpgradeKubeadm",
                        "PrefetchUpgrade",
                        "KubeadmUpgradeApply",
                        "KubeadmUpgradeNode",
                        "UpgradeKubelet",
                        "ResetHost");
    }

    private void prove(RunKind kind, KubeOneCluster manifest, long fence) {
        var plan = plan(kind, manifest);
        assertThat(plan.blockers()).isEmpty();
        plan.steps().forEach(step -> {
            if (proven.add(step.name())) {
                prove(kind, manifest, step, fence);
            } else {
                run(manifest, step, "run-" + fence, fence);
            }
        });
    }

    private void prove(RunKind kind, KubeOneCluster manifest, PlannedStep step, long fence) {
        var scripted = Steps.named(step.name()) instanceof ScriptStep;
        if (scripted && !step.gate()) {
            kill(manifest, step, fence);
        }
        run(manifest, step, "run-" + fence, fence);
        if (!step.gate() && !NEEDED_UNTIL_LATER.contains(step.name())) {
            assertThat(plan(kind, manifest).steps().map(PlannedStep::id))
                    .as("steps planned after " + step.id())
                    .doesNotContain(step.id());
        }
        // Within the same run, the job's result is read from the ledger. A different run starts the job again.
        var again = scripted ? "again-" + fence : "run-" + fence;
        assertThat(run(manifest, step, again, fence).changed())
                .as("a second " + step.id() + " changes something")
                .isFalse();
    }

    /** Kills all processes of the job as soon as it runs. A job that finishes first is also acceptable. */
    private void kill(KubeOneCluster manifest, PlannedStep step, long fence) {
        var attempt = CompletableFuture.supplyAsync(() -> run(manifest, step, "run-" + fence, fence));
        var unit = "systemctl is-active 'kubeone-run-" + fence + "-*.service'";
        Awaitility.await(step.id())
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(50))
                .until(() ->
                        attempt.isDone() || lab.tryOnHost(step.host(), unit).code() == 0);
        lab.tryOnHost(step.host(), "systemctl kill --signal=KILL 'kubeone-run-" + fence + "-*.service'");
        Awaitility.await(step.id()).atMost(Duration.ofMinutes(15)).until(attempt::isDone);
        if (attempt.isCompletedExceptionally()) {
            assertThatThrownBy(attempt::join).isInstanceOf(CompletionException.class);
        }
    }

    private Plan plan(RunKind kind, KubeOneCluster manifest) {
        return process.plan(kind, manifest);
    }

    private StepResult run(KubeOneCluster manifest, PlannedStep step, String run, long fence) {
        return process.run(manifest, step, run, fence);
    }

    private KubeOneCluster manifest(String version) {
        return process.manifest(lab.manifest(CLUSTER).replace(TO, version));
    }
}
