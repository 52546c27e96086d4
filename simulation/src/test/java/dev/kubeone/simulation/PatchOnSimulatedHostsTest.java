package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.Hooks;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.HostSelection;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PatchOnSimulatedHostsTest {
    private static final RunOptions PATCH = RunOptions.of(new RunKind.PatchOptions(true, false, 1));
    private static final Hooks HOOKS =
            new Hooks(hook("true", ""), hook("true", ""), hook("", "storage"), hook("true", ""));

    private final KubeOneCluster cluster = ExampleCluster.named("demo", "1.33.13", 3);
    private final KubeOneCluster newer = ExampleCluster.named("demo", "1.35.4", 3);

    @TempDir
    Path folder;

    private StepHarness harness;

    @BeforeEach
    void install() {
        harness = new StepHarness(folder);
        harness.runAll(cluster, harness.plan(RunKind.INSTALL, cluster, RunOptions.NONE));
    }

    @Test
    void downloadsFirstThenTakesControlPlanesOneByOneAndWorkersInBatches() {
        var plan = harness.plan(RunKind.PATCH, cluster, PATCH);

        assertThat(plan.stages().get(0).lanes()).hasSize(6);
        assertThat(plan.stages())
                .filteredOn(stage -> stage.part().disturbs())
                .extracting(stage -> stage.lanes().get(0).title())
                .containsExactly("cp-1", "cp-2", "cp-3", "w-1", "w-2", "w-3");
        assertThat(names(plan, "cp-2"))
                .isEqualTo("FetchUpdates CheckControlPlane DrainNode InstallUpdates RebootHost CheckBoot"
                        + " CheckControlPlane CheckPodNetwork UncordonNode RecordCompletion");
        harness.runAll(cluster, plan);
        assertThat(harness.plan(RunKind.PATCH, cluster, PATCH).nothingToDo()).isTrue();
    }

    @Test
    void aHostWithNothingToInstallIsNotDrained() {
        harness.runAll(cluster, harness.plan(RunKind.PATCH, cluster, PATCH.and(new HostSelection(List.of("w-2"), ""))));

        var next = harness.plan(RunKind.PATCH, cluster, RunOptions.of(new RunKind.PatchOptions(true, false, 2)));

        assertThat(names(next, "w-2")).isEqualTo("RecordCompletion");
        assertThat(drained(next)).containsExactly("cp-1", "cp-2", "cp-3", "w-1", "w-3");
    }

    @Test
    void rebootsTheSelectedHostsOrThoseThatNeedIt() {
        var always = RunOptions.of(new RunKind.RebootOptions(false, 1));
        harness.fault("cp-2", "facts: {check.updates: \"rebootRequired\\tglibc was updated\"}");
        harness.fault("w-3", "facts: {check.updates: \"rebootedBy\\tkured\"}");

        assertThat(drained(harness.plan(RunKind.REBOOT, cluster, always.and(new HostSelection(List.of(), "tier=web")))))
                .containsExactly("w-1", "w-2", "w-3");
        var required = harness.plan(RunKind.REBOOT, cluster, RunOptions.of(new RunKind.RebootOptions(true, 1)));
        assertThat(drained(required)).containsExactly("cp-2");
        assertThat(required.warnings()).anyMatch(warning -> warning.startsWith("kured also reboots 1 host (w-3)"));
    }

    @Test
    void aMistypedSelectionIsRefused() {
        assertThat(List.of(new HostSelection(List.of("w-1", "w-9"), ""), new HostSelection(List.of(), "tier=db")))
                .allSatisfy(selection -> assertThat(harness.plan(RunKind.PATCH, cluster, PATCH.and(selection))
                                .blockers())
                        .extracting(Blocker::guard)
                        .containsExactly("SelectedHosts"));
    }

    @Test
    void anUpgradeThatPatchesDrainsEachSelectedNodeOnceAndLeavesTheOthers() {
        var some = PATCH.and(new HostSelection(List.of("cp-1", "cp-2", "cp-3", "w-1"), ""));
        var plan = harness.plan(RunKind.UPGRADE, newer, some);

        assertThat(drained(plan)).containsExactly("cp-1", "cp-2", "cp-3", "w-1");
        assertThat(names(plan, "w-1"))
                .containsPattern(
                        "DrainNode .*UpgradeKubelet InstallUpdates RebootHost CheckBoot CheckPodNetwork UncordonNode");
        assertThat(names(plan, "w-2")).isEmpty();
        harness.runAll(newer, plan);

        assertThat(harness.plan(RunKind.UPGRADE, newer, some).nothingToDo()).isTrue();
        var fixAll = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));
        var reconcile = harness.plan(RunKind.RECONCILE, newer, fixAll);
        assertThat(reconcile.steps())
                .as("a kubelet is never replaced without a drain")
                .isEmpty();
        assertThat(reconcile.findings()).extracting(Finding::id).containsExactly("w-2/upgrade", "w-3/upgrade");
        assertThat(drained(harness.plan(RunKind.APPLY, newer, fixAll))).containsExactly("w-2", "w-3");
    }

    @Test
    void everyOperationThatDrainsRunsTheHooks() {
        var hooked = cluster.toBuilder().hooks(HOOKS).build();
        var upgrade =
                harness.plan(RunKind.UPGRADE, newer.toBuilder().hooks(HOOKS).build(), RunOptions.NONE);
        var patch = harness.plan(RunKind.PATCH, hooked, PATCH);

        assertThat(List.of(upgrade, patch))
                .allSatisfy(plan -> assertThat(names(plan, "w-1"))
                        .containsPattern("RunHook DrainNode RunHook .* RunHookJob UncordonNode RunHook"));
        assertThat(names(harness.plan(RunKind.RESET, hooked, RunOptions.NONE), "w-1"))
                .contains("RunHook DrainNode RunHook");
        var changed = new Hooks(hook("false", ""), HOOKS.afterDrain(), HOOKS.beforeUncordon(), HOOKS.afterUncordon());
        assertThat(harness.plan(
                                RunKind.PATCH,
                                cluster.toBuilder().hooks(changed).build(),
                                PATCH)
                        .hash())
                .isNotEqualTo(patch.hash());
    }

    @Test
    void aHookThatNeverBecomesReadyWaitsForAnOperator() {
        var hooked = cluster.toBuilder().hooks(HOOKS).build();
        harness.fault("cp-1", "failing: {RunHook: {text: 'kubeone: failed not yet: HEALTH_WARN'}}");

        assertThatThrownBy(() -> harness.runAll(hooked, harness.plan(RunKind.PATCH, hooked, PATCH)))
                .isInstanceOfSatisfying(OperatorException.class, e -> {
                    assertThat(e.failure().kind()).isEqualTo(FailureKind.WAITING_FOR_DECISION);
                    assertThat(e.failure().why()).endsWith("not yet at its limit of 60 s: HEALTH_WARN");
                });
    }

    private static List<Hooks.Hook> hook(String script, String cronJob) {
        return List.of(new Hooks.Hook("one", script, cronJob, "default", 60, 10));
    }

    private static String names(Plan plan, String host) {
        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.steps().map(PlannedStep::id)).doesNotHaveDuplicates();
        return plan.steps()
                .filter(step -> step.host().equals(host))
                .map(PlannedStep::name)
                .collect(Collectors.joining(" "));
    }

    private static List<String> drained(Plan plan) {
        return plan.steps()
                .filter(step -> step.name().equals("DrainNode"))
                .map(PlannedStep::host)
                .toList();
    }
}
