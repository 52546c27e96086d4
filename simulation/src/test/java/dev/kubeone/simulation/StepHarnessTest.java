package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeletConfig;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.pki.RotationGoal;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.recover.Survivors;
import dev.kubeone.steps.restore.EncryptionChoice;
import dev.kubeone.steps.restore.Identity;
import dev.kubeone.steps.restore.Lineage;
import dev.kubeone.steps.restore.RestorePoint;
import dev.kubeone.steps.snapshots.BareSnapshots;
import dev.kubeone.steps.snapshots.Snapshot;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
                        kind,
                        OLD,
                        RunOptions.of(new RunKind.RecoverOptions("cp-1", 1)),
                        new Survivors(List.of(member(1, false))));
                Stream.of("cp-2", "cp-3").forEach(host -> harness.fault(host, "{}"));
                yield prove(plan, "PrepareSurvivor ReplaceEtcdData");
            }
            case RESTORE ->
                prove(
                        harness.plan(kind, OLD, RunOptions.of(new RunKind.RestoreOptions("latest", 1)), restorePoint()),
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

    private static MemberData member(int n, boolean responds) {
        var state = new MemberData.State("c1", "" + n, responds, 90, 0, Map.of("1", "cp-1", "2", "cp-2", "3", "cp-3"));
        return new MemberData(
                "cp-" + n, 0, "cp-" + n, "https://192.0.2.1" + n + ":2380", Optional.of(state), "", List.of());
    }

    /** Without a member that responds, the run takes no backup first, for which a worker's key is needed. */
    private RestorePoint restorePoint() {
        var snapshot = new Snapshot("demo", "s1", "test", "cp-1", "1.33.13", 0, 0, Sha256.hex(""), "", 50, 1);
        harness.snapshots().keep(snapshot, sink -> {});
        var identity = new Identity(List.of("uid"), List.of("ca"), List.of("sa"), List.of());
        return new RestorePoint(
                new BareSnapshots(harness.snapshots()).find("demo", "s1"),
                1,
                Optional.empty(),
                List.of(member(1, false), member(2, false), member(3, false)),
                Optional.empty(),
                new Lineage(identity, Optional.of(identity), true, Optional.empty()),
                EncryptionChoice.DISABLED,
                Optional.empty());
    }
}
