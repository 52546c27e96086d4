package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeletConfig;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.pki.RotationGoal;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The steps of every kind of run are idempotent on simulated hosts, and resume after an interruption. */
class StepHarnessTest {
    private static final RunOptions ALL = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));
    private static final KubeOneCluster OLD = cluster("1.33.13");

    private StepHarness harness;

    private static KubeOneCluster cluster(String version) {
        return MachinesOnSimulatedHostsTest.with(ExampleCluster.named("demo", version, 2), 1, "pool-a");
    }

    @ParameterizedTest
    @EnumSource
    void eachStepIsCutOffAndRunTwice(RunKind kind, @TempDir Path folder) {
        harness = new StepHarness(folder).after(OLD);
        if (kind != RunKind.INSTALL) {
            harness.runAll(OLD, harness.plan(RunKind.INSTALL, OLD, ALL));
        }

        var typical = prove(kind);

        assertThat(harness.proven()).contains(typical.split(" "));
    }

    /** Returns steps that the run must have had. A new kind of run does not compile without a case here. */
    private String prove(RunKind kind) {
        return switch (kind) {
            case INSTALL -> prove(kind, OLD, ALL, "KubeadmInit JoinWorker ApplyMachineDeployment");
            case UPGRADE -> prove(kind, cluster("1.35.4"), ALL, "KubeadmUpgradeApply UpgradeKubelet");
            case RESET -> prove(kind, OLD, RunOptions.NONE, "ResetHost RemoveMachines");
            case APPLY ->
                prove(
                        kind,
                        ExampleCluster.replacing(OLD, name -> name.matches("cp-3|w-1")),
                        ReplaceHostsTest.REMOVE,
                        "JoinControlPlane ResetHost");
            case RECONCILE ->
                prove(
                        kind,
                        OLD.toBuilder()
                                .kubeletConfig(KubeletConfig.DEFAULTS.toBuilder()
                                        .maxPods(50)
                                        .build())
                                .build(),
                        ALL,
                        "ConfigureKubelet");
            case PATCH -> prove(kind, OLD, RunOptions.of(new RunKind.PatchOptions(true, false, 1)), "InstallUpdates");
            case REBOOT -> prove(kind, OLD, RunOptions.of(new RunKind.RebootOptions(false, 1)), "RebootHost");
            case RENEW -> prove(kind, OLD, RunOptions.of(new RunKind.RenewOptions(1)), "RenewCertificates");
            case ROTATE ->
                prove(
                        kind,
                        OLD,
                        RunOptions.of(new RunKind.RotateOptions(Credential.CA, RotationGoal.DROP, true, true, 1)),
                        "InstallKeys ReplaceMachines");
            case ADOPT -> {
                OLD.hosts().forEach(host -> harness.fault(host.hostname(), "facts: {cluster.owner: \"\"}"));
                var plan = harness.plan(kind, OLD, RunOptions.NONE);
                OLD.hosts().forEach(host -> harness.fault(host.hostname(), "{}"));
                yield prove(plan, "InheritSettings RecordOwnership");
            }
            case RECOVER -> {
                Stream.of("cp-2", "cp-3").forEach(host -> harness.fault(host, "unreachableUntil: " + Long.MAX_VALUE));
                var plan = harness.plan(
                        kind, OLD, RunOptions.of(new RunKind.RecoverOptions("cp-1", 1)), ExampleData.survivors());
                Stream.of("cp-2", "cp-3").forEach(host -> harness.fault(host, "{}"));
                yield prove(plan, "PrepareSurvivor ReplaceEtcdData");
            }
            case RESTORE ->
                prove(
                        harness.plan(
                                kind,
                                OLD,
                                RunOptions.of(new RunKind.RestoreOptions("latest", 1)),
                                ExampleData.restorePoint(harness)),
                        "PrepareRestore ReplaceEtcdData");
        };
    }

    private String prove(RunKind kind, KubeOneCluster manifest, RunOptions options, String typical) {
        harness.prove(manifest, () -> harness.plan(kind, manifest, options));
        return typical;
    }

    private String prove(Plan plan, String typical) {
        harness.prove(OLD, () -> plan);
        return typical;
    }
}
