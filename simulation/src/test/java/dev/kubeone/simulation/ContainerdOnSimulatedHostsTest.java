package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerdOnSimulatedHostsTest {
    private static final RunOptions PATCH = RunOptions.of(new RunKind.PatchOptions(true, false, 1));
    private static final RunOptions FIX_ALL = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));

    private final KubeOneCluster cluster = ExampleCluster.named("demo", "1.33.13", 1);
    private StepHarness harness;

    @BeforeEach
    void start(@TempDir Path folder) {
        harness = new StepHarness(folder);
    }

    @Test
    void aNewClusterGetsTheSupportedLine() {
        assertThat(installs(RunKind.INSTALL, cluster)).hasSize(4).allMatch(step -> step.endsWith(" 2.3"));
    }

    @Test
    void aClusterKeepsItsLineUntilTheManifestNamesAnother() {
        install("2.2");

        assertThat(harness.plan(RunKind.RECONCILE, cluster, FIX_ALL).nothingToDo())
                .isTrue();
        assertThat(installs(RunKind.UPGRADE, ExampleCluster.named("demo", "1.34.4", 1)))
                .isEmpty();
        assertThat(installs(RunKind.APPLY, ExampleCluster.named("demo", "1.33.13", 2)))
                .containsExactly("w-2 2.2");
        assertThat(installs(RunKind.APPLY, with("2.3"))).hasSize(4).allMatch(step -> step.endsWith(" 2.3"));
    }

    @Test
    void anExactVersionIsNotAPrefixOfAnotherAndMayHaveARevision() {
        install("2.2.10");

        assertThat(installs(RunKind.APPLY, with("2.2.1"))).hasSize(4);
        assertThat(installs(RunKind.APPLY, with("2.2.10-1"))).isEmpty();
    }

    @Test
    void aPatchInstallsTheNewestVersionOfTheLineWhileTheNodeIsDrained() {
        install("2.2.0");

        var plan = harness.plan(RunKind.PATCH, cluster, PATCH);

        assertThat(plan.steps()
                        .filter(step -> step.host().equals("w-1"))
                        .map(step -> step.name() + " " + step.inputs().getOrDefault("UPDATES", "")))
                .containsSubsequence(
                        "DrainNode ", "InstallUpdates openssl=3.0.18-1 containerd.io=2.2.1", "UncordonNode ");
        assertThat(plan.warnings())
                .anyMatch(warning -> warning.contains("containerd 2.3.1 is available")
                        && warning.contains("set packageSources.containerd.version to \"2.3\""));
        harness.runAll(cluster, plan);
        assertThat(installs(RunKind.APPLY, with("2.2.1"))).isEmpty();
    }

    @Test
    void aPatchKeepsAPinnedVersionAndNamesWhatItOmits() {
        install("2.3.0");

        var pinned = harness.plan(RunKind.PATCH, with("2.3.0"), PATCH);

        assertThat(updates(pinned)).containsOnly("openssl=3.0.18-1");
        assertThat(pinned.warnings())
                .anyMatch(
                        warning -> warning.contains("containerd 2.3.1 is available") && warning.contains("pins 2.3.0"));
        assertThat(updates(harness.plan(RunKind.PATCH, with("2.3"), PATCH)))
                .containsOnly("openssl=3.0.18-1 containerd.io=2.3.1");
        assertThat(updates(harness.plan(RunKind.PATCH, with("2.2"), PATCH)))
                .as("an upgrade that patches would undo the change of the line")
                .containsOnly("openssl=3.0.18-1");
    }

    private void install(String version) {
        harness.runAll(with(version), harness.plan(RunKind.INSTALL, with(version), RunOptions.NONE));
    }

    private KubeOneCluster with(String version) {
        var sources = cluster.packageSources();
        var containerd =
                new PackageSources.ContainerdPackages(sources.containerd().repositoryURL(), version);
        return cluster.toBuilder()
                .packageSources(new PackageSources(sources.kubernetes(), containerd, sources.cniPlugins(), null))
                .build();
    }

    private List<String> installs(RunKind kind, KubeOneCluster manifest) {
        var plan = harness.plan(kind, manifest, kind == RunKind.APPLY ? FIX_ALL : RunOptions.NONE);
        assertThat(plan.blockers()).isEmpty();
        return plan.steps()
                .filter(step -> step.name().equals("InstallContainerd"))
                .map(step -> step.host() + " " + step.inputs().get("CONTAINERD_VERSION"))
                .toList();
    }

    private static List<String> updates(Plan plan) {
        return plan.steps()
                .filter(step -> step.name().equals("InstallUpdates"))
                .map(step -> step.inputs().get("UPDATES"))
                .toList();
    }
}
