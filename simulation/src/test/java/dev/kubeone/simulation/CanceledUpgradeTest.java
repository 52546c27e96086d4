package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A kubelet changes its minor release only with the steps of an upgrade, wherever an earlier upgrade has stopped. */
class CanceledUpgradeTest {
    private static final RunOptions ALL = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));
    private static final String OF_KUBELETS = "DrainNode|UpgradeKubelet|RestorePackages|InstallKubernetes|UncordonNode";

    @TempDir
    Path folder;

    /** A cancellation waits for the running steps, so it takes effect between any two steps. */
    @ParameterizedTest
    @CsvSource({"1.35.4, 1.36.3, 0", "1.35.4, 1.36.3, 2", "1.34.4, 1.36.3, 1", "1.36.1, 1.36.3, 0"})
    void applyFinishesItAndReconcileOnlyReportsIt(String from, String to, int workers) {
        var harness = installed(ExampleCluster.named("demo", from, workers));
        var manifest = ExampleCluster.named("demo", to, workers);
        var steps = harness.plan(RunKind.UPGRADE, manifest, ALL).steps().toList();
        assertThat(ids(steps.stream(), "UpgradeKubelet")).hasSize(3 + workers);

        for (var done = 1; done <= steps.size(); done++) {
            harness.runAll(manifest, steps.subList(done - 1, done));
            if (!CancelPoints.include(done, steps.size())) {
                continue;
            }
            var after = "after " + steps.get(done - 1).id();
            var left = steps.subList(done, steps.size());
            assertFinishes(harness.plan(RunKind.APPLY, manifest, ALL), left, after);
            assertOnlyReports(harness.plan(RunKind.RECONCILE, manifest, ALL), left, after);
            assertThat(ids(harness.plan(RunKind.INSTALL, manifest, ALL).steps(), OF_KUBELETS))
                    .as("install " + after)
                    .isEmpty();
        }
    }

    private static void assertFinishes(Plan apply, List<PlannedStep> left, String after) {
        assertThat(apply.blockers()).as(after).isEmpty();
        var finishing = "KubeadmUpgradeApply|UpgradeKubelet|RestorePackages|InstallKubernetes|UncordonNode";
        assertThat(ids(apply.steps(), finishing)).as("apply " + after).isEqualTo(ids(left.stream(), finishing));
        ids(apply.steps(), "UpgradeKubelet")
                .forEach(id -> assertThat(ids(apply.steps(), OF_KUBELETS))
                        .as("apply " + after)
                        .containsSequence(
                                id.replace("UpgradeKubelet", "DrainNode"),
                                id,
                                id.replace("UpgradeKubelet", "UncordonNode")));
    }

    private static void assertOnlyReports(Plan reconcile, List<PlannedStep> left, String after) {
        if (left.stream()
                .anyMatch(step ->
                        step.name().startsWith("KubeadmUpgrade") && step.host().startsWith("cp-"))) {
            assertThat(reconcile.blockers())
                    .as(after)
                    .anyMatch(blocker -> blocker.next().contains("start-upgrade"));
            return;
        }
        var waiting = left.stream()
                .filter(step -> step.name().equals("UncordonNode"))
                .map(PlannedStep::host)
                .toList();
        assertThat(reconcile.blockers()).as(after).isEmpty();
        assertThat(reconcile.steps()).as("reconcile " + after).noneMatch(step -> waiting.contains(step.host()));
        assertThat(reconcile.findings())
                .as("reconcile " + after)
                .filteredOn(finding -> finding.next().contains("start-upgrade"))
                .extracting(Finding::host)
                .containsExactlyInAnyOrderElementsOf(waiting);
    }

    @Test
    void anApplyAfterTheLastApiServerLeavesNothingToDo() {
        var harness = installed(ExampleCluster.named("demo", "1.35.4", 0));
        var manifest = ExampleCluster.named("demo", "1.36.3", 0);
        harness.runAll(
                manifest,
                harness.plan(RunKind.UPGRADE, manifest, ALL)
                        .steps()
                        .takeWhile(step -> !step.name().equals("DrainNode"))
                        .toList());

        var apply = harness.plan(RunKind.APPLY, manifest, ALL);
        harness.runAll(manifest, apply);

        assertThat(apply.kind()).isEqualTo(RunKind.UPGRADE);
        assertThat(harness.plan(RunKind.UPGRADE, manifest, ALL).steps()).isEmpty();
        assertThat(harness.plan(RunKind.RECONCILE, manifest, ALL).findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1.36.3, true", "1.34.4, true", "1.35.1, false"})
    void aKubeletThatWasReplacedByHandIsRestoredBehindADrainIfItsReleaseDiffers(String byHand, boolean drains) {
        var manifest = ExampleCluster.named("demo", "1.35.4", 0);
        var harness = installed(manifest);
        var replace = harness.plan(RunKind.UPGRADE, ExampleCluster.named("demo", "1.36.3", 0), ALL)
                .steps()
                .filter(step -> step.id().equals("cp-2/UpgradeKubelet"))
                .map(step -> byHand(step, byHand));
        harness.runAll(manifest, replace.toList());

        var plan = harness.plan(RunKind.RECONCILE, manifest, ALL);
        harness.runAll(manifest, plan);

        assertThat(ids(plan.steps(), OF_KUBELETS))
                .isEqualTo(
                        drains
                                ? List.of(
                                        "cp-2/DrainNode/RestorePackages",
                                        "cp-2/RestorePackages",
                                        "cp-2/UncordonNode/RestorePackages")
                                : List.of("cp-2/RestorePackages"));
        assertThat(plan.steps().anyMatch(step -> "true".equals(step.inputs().get("ENDS_STATIC_PODS"))))
                .isEqualTo(drains);
        assertThat(harness.plan(RunKind.RECONCILE, manifest, ALL).steps()).isEmpty();
    }

    /** Installs the package without the checks of an upgrade. */
    static PlannedStep byHand(PlannedStep upgrade, String version) {
        var inputs = new HashMap<>(upgrade.inputs());
        inputs.put("KUBERNETES_VERSION", version);
        return upgrade.toBuilder().name("RestorePackages").inputs(inputs).build();
    }

    private StepHarness installed(KubeOneCluster manifest) {
        var harness = new StepHarness(folder);
        harness.runAll(manifest, harness.plan(RunKind.INSTALL, manifest, ALL));
        return harness;
    }

    private static List<String> ids(Stream<PlannedStep> steps, String names) {
        return steps.filter(step -> step.name().matches(names))
                .map(PlannedStep::id)
                .toList();
    }
}
