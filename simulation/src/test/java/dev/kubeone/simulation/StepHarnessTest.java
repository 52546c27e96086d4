package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.operation.Operations;
import dev.kubeone.steps.step.Step;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every step is idempotent and resumes after an interruption. */
class StepHarnessTest {
    /** Steps that none of the three plans below contains. Most of them change state that is not simulated. */
    private static final Set<String> NOT_YET = Set.of(
            "AllowProviderResources",
            "ApplyHelmRelease",
            "ApplyMachineDeployment",
            "CheckCloudNodes",
            "CheckDependents",
            "CheckEndpoint",
            "CheckEtcdWrites",
            "CheckHttp",
            "CheckJob",
            "CheckNetworkPolicy",
            "CompactEtcd",
            "ConfigureApiServer",
            "ConfigureBalancer",
            "ConfigureComponents",
            "ConfigureKubeProxy",
            "DecryptSecrets",
            "DefragmentEtcd",
            "DisarmEtcd",
            "EncryptSecrets",
            "FollowCa",
            "HardenHost",
            "InheritSettings",
            "InstallKeys",
            "MoveKubeconfigs",
            "PrepareRestore",
            "PrepareRotation",
            "PrepareSurvivor",
            "ProtectEtcd",
            "PruneKeptData",
            "PublishCa",
            "PublishCertificates",
            "PublishCredentials",
            "PublishEndpoint",
            "PublishMachineCredentials",
            "RecordEndpoint",
            "RecordOwnership",
            "RecordRotation",
            "RefreshTokens",
            "RegisterNode",
            "RemoveComponents",
            "RemoveEtcdMember",
            "RemoveLostNodes",
            "RemoveLostPods",
            "RemoveMachines",
            "RemoveNode",
            "RemoveProviderResources",
            "RenewCertificates",
            "RenewExpiredCertificates",
            "RenewKubeletCertificate",
            "RenewPodRange",
            "ReplaceEtcdData",
            "ReplaceMachines",
            "ResetNode",
            "RestartNodeAgents",
            "RestartWorkloads",
            "RestoreAddons",
            "RestoreFiles",
            "RestorePackages",
            "RetireMember",
            "RewriteSecrets",
            "RollOutMachines",
            "StartControlPlane",
            "StopControlPlane",
            "TakeBackup",
            "TrustCertificates",
            "UninstallHelmReleases",
            "UpdateRestoredObjects",
            "UpgradeMachineDeployment",
            "UploadSnapshot");

    @TempDir
    Path folder;

    @Test
    void everyStepIsRunTwiceAndCutOffInBetween() {
        var harness = new StepHarness(folder);
        harness.prove(RunKind.INSTALL, ExampleCluster.named("demo", "1.33.13", 2));
        harness.prove(RunKind.UPGRADE, ExampleCluster.named("demo", "1.35.4", 2));
        harness.prove(RunKind.RESET, ExampleCluster.named("demo", "1.35.4", 2));

        var missing = Operations.steps().map(Step::name).collect(Collectors.toCollection(TreeSet::new));
        missing.removeAll(harness.proven());
        assertThat(missing).isEqualTo(new TreeSet<>(NOT_YET));
    }
}
