package dev.kubeone.steps.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.planner.Steps;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of every step: a stable name, and a script that reads exactly the inputs the step provides. */
class StepContractTest {
    private static final StepContract CONTRACT = new StepContract();

    static List<Step<?>> steps() {
        var byName = new TreeMap<String, Step<?>>();
        Steps.all().forEach(step -> byName.put(step.name(), step));
        return List.copyOf(byName.values());
    }

    static List<Step<?>> scripted() {
        return steps().stream().filter(ScriptStep.class::isInstance).toList();
    }

    /** Histories and ledgers store these names. */
    @Test
    void namesAreThoseThatAreStored() {
        assertThat(steps().stream().map(Step::name))
                .containsExactly(
                        "AllowProviderResources",
                        "ApplyAddons",
                        "ApplyComponent",
                        "ApplyHelmRelease",
                        "ApplyMachineDeployment",
                        "ApproveServingCertificate",
                        "AwaitSystemWorkloads",
                        "CheckBoot",
                        "CheckCloudNodes",
                        "CheckComponents",
                        "CheckControlPlane",
                        "CheckDependents",
                        "CheckEndpoint",
                        "CheckEtcdWrites",
                        "CheckHttp",
                        "CheckJob",
                        "CheckNetworkPolicy",
                        "CheckPodNetwork",
                        "CheckReadiness",
                        "CheckWorkloads",
                        "CompactEtcd",
                        "ConfigureApiServer",
                        "ConfigureBalancer",
                        "ConfigureComponents",
                        "ConfigureFirewall",
                        "ConfigureKubeProxy",
                        "ConfigureKubelet",
                        "ConfigureRepositories",
                        "ConfigureUpkeep",
                        "ConfigureWatchdog",
                        "CordonNode",
                        "DecryptSecrets",
                        "DefragmentEtcd",
                        "DisarmEtcd",
                        "DrainNode",
                        "EncryptSecrets",
                        "FetchUpdates",
                        "FindVersion",
                        "FollowCa",
                        "HardenHost",
                        "InheritSettings",
                        "InstallContainerd",
                        "InstallKeys",
                        "InstallKubernetes",
                        "InstallPrograms",
                        "InstallUpdates",
                        "JoinControlPlane",
                        "JoinWorker",
                        "KubeadmInit",
                        "KubeadmUpgradeApply",
                        "KubeadmUpgradeNode",
                        "MoveKubeconfigs",
                        "PrefetchUpgrade",
                        "PrepareOs",
                        "PrepareRestore",
                        "PrepareRotation",
                        "PrepareSurvivor",
                        "ProtectEtcd",
                        "PruneBundle",
                        "PruneKeptData",
                        "PublishCa",
                        "PublishCertificates",
                        "PublishCredentials",
                        "PublishEndpoint",
                        "PublishMachineCredentials",
                        "PullImages",
                        "PushImages",
                        "PushPackages",
                        "RebootHost",
                        "RecordCompletion",
                        "RecordEndpoint",
                        "RecordFiles",
                        "RecordOwnership",
                        "RecordRotation",
                        "RefreshTokens",
                        "RegisterNode",
                        "RemoveComponents",
                        "RemoveEtcdMember",
                        "RemoveFiles",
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
                        "ResetHost",
                        "ResetNode",
                        "RestartNodeAgents",
                        "RestartWithProxy",
                        "RestartWorkloads",
                        "RestoreAddons",
                        "RestoreFiles",
                        "RestorePackages",
                        "RetireMember",
                        "RewriteSecrets",
                        "RollOutMachines",
                        "RunHook",
                        "RunHookJob",
                        "SaveControlPlane",
                        "SetNodeMetadata",
                        "StartControlPlane",
                        "StopControlPlane",
                        "SwitchKubeProxy",
                        "TakeBackup",
                        "TrustCertificates",
                        "UncordonNode",
                        "UninstallHelmReleases",
                        "UpdateRestoredObjects",
                        "UpgradeKubeadm",
                        "UpgradeKubelet",
                        "UpgradeMachineDeployment",
                        "UploadSnapshot",
                        "WriteFiles");
        // No longer planned, but kept so that waiting runs whose plan includes it can resume.
        assertThat(Steps.named("DeployMetricsServer").name()).isEqualTo("DeployMetricsServer");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scripted")
    void everyVariableThatAScriptReadsIsGiven(Step<?> step) {
        assertThat(CONTRACT.variants((ScriptStep<?>) step)).isNotEmpty();
        assertThat(CONTRACT.missing(step)).isEmpty();
    }

    @Test
    void detectsUnsetVariable() {
        var planted = ScriptReads.of("helper() {\n  echo \"$PLANTED\"\n}\nunused() { echo \"$OTHER\"; }\nhelper\n");
        assertThat(planted.required()).containsExactly("PLANTED");
        assertThat(StepContract.missing(planted, (ScriptStep<?>) scripted().get(0)))
                .containsExactly("PLANTED");
    }

    /** A script that requires an optional variable would exit when it is unset. */
    @Test
    void aVariableThatIsOnlySometimesGivenMustHaveADefault() {
        assertThat(StepContract.always(Sometimes.class)).containsExactly("ALWAYS");
        assertThat(ScriptReads.of("echo \"${SOMETIMES:-}\" \"$ALWAYS\"").optional())
                .containsExactly("SOMETIMES");
    }

    record Sometimes(String always, Optional<String> sometimes) {}

    @Test
    void everyInputIsReadByAScriptOrByTheStep() {
        assertThat(steps().stream().flatMap(step -> CONTRACT.unread(step).stream()))
                .isEmpty();
    }
}
