package dev.kubeone.steps.planner;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.addons.DeployMetricsServer;
import dev.kubeone.steps.backup.SnapshotEtcd;
import dev.kubeone.steps.index.FeatureIndex;
import dev.kubeone.steps.step.Step;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The index of steps, in which a worker finds those of a plan by their names. */
public final class Steps {
    /** The steps that no feature has, and that phases request. */
    private static final List<Step<?>> REQUESTED = List.of(
            new dev.kubeone.steps.addons.CheckReadiness(),
            new dev.kubeone.steps.adoption.InheritSettings(),
            new dev.kubeone.steps.adoption.RecordOwnership(),
            new dev.kubeone.steps.backup.TakeBackup(),
            new dev.kubeone.steps.bundle.PruneBundle(),
            new dev.kubeone.steps.cloud.CheckCloudNodes(),
            new dev.kubeone.steps.controlplane.CheckComponents(),
            new dev.kubeone.steps.controlplane.CheckControlPlane(),
            new dev.kubeone.steps.drain.CordonNode(),
            new dev.kubeone.steps.drain.DrainNode(),
            new dev.kubeone.steps.drain.UncordonNode(),
            new dev.kubeone.steps.endpoint.CheckEndpoint(),
            new dev.kubeone.steps.endpoint.MoveKubeconfigs(),
            new dev.kubeone.steps.endpoint.PublishEndpoint(),
            new dev.kubeone.steps.endpoint.RecordEndpoint(),
            new dev.kubeone.steps.etcd.data.PruneKeptData(),
            new dev.kubeone.steps.etcd.data.ReplaceEtcdData(),
            new dev.kubeone.steps.etcd.data.RestartNodeAgents(),
            new dev.kubeone.steps.etcd.data.RetireMember(),
            new dev.kubeone.steps.etcd.data.StartControlPlane(),
            new dev.kubeone.steps.etcd.data.StopControlPlane(),
            new dev.kubeone.steps.etcd.space.CheckEtcdWrites(),
            new dev.kubeone.steps.etcd.space.CompactEtcd(),
            new dev.kubeone.steps.etcd.space.DefragmentEtcd(),
            new dev.kubeone.steps.etcd.space.DisarmEtcd(),
            new dev.kubeone.steps.firewall.ConfigureFirewall(),
            new dev.kubeone.steps.hooks.RunHook(),
            new dev.kubeone.steps.hooks.RunHookJob(),
            new dev.kubeone.steps.join.JoinControlPlane(),
            new dev.kubeone.steps.join.JoinWorker(),
            new dev.kubeone.steps.join.KubeadmInit(),
            new dev.kubeone.steps.machines.ReplaceMachines(),
            new dev.kubeone.steps.network.CheckNetworkPolicy(),
            new dev.kubeone.steps.network.CheckPodNetwork(),
            new dev.kubeone.steps.nodes.RemoveNode(),
            new dev.kubeone.steps.operation.RecordCompletion("", ""),
            new dev.kubeone.steps.operation.renew.SaveControlPlane(),
            new dev.kubeone.steps.operation.reset.AllowProviderResources(),
            new dev.kubeone.steps.operation.reset.RemoveProviderResources(),
            new dev.kubeone.steps.operation.reset.ResetHost(),
            new dev.kubeone.steps.operation.upgrade.FindVersion(),
            new dev.kubeone.steps.operation.upgrade.KubeadmUpgradeApply(),
            new dev.kubeone.steps.operation.upgrade.KubeadmUpgradeNode(),
            new dev.kubeone.steps.operation.upgrade.PrefetchUpgrade(),
            new dev.kubeone.steps.packages.UpgradeKubeadm(),
            new dev.kubeone.steps.packages.UpgradeKubelet(),
            new dev.kubeone.steps.recover.PrepareSurvivor(),
            new dev.kubeone.steps.repair.RemoveEtcdMember(),
            new dev.kubeone.steps.repair.ResetNode(),
            new dev.kubeone.steps.restore.PrepareRestore(),
            new dev.kubeone.steps.restore.RemoveLostNodes(),
            new dev.kubeone.steps.restore.RemoveLostPods(),
            new dev.kubeone.steps.restore.UpdateRestoredObjects(),
            new dev.kubeone.steps.restore.UploadSnapshot(),
            new dev.kubeone.steps.rotation.CheckDependents(),
            new dev.kubeone.steps.rotation.FollowCa(),
            new dev.kubeone.steps.rotation.InstallKeys(),
            new dev.kubeone.steps.rotation.PrepareRotation(),
            new dev.kubeone.steps.rotation.PublishCa(),
            new dev.kubeone.steps.rotation.RecordRotation(),
            new dev.kubeone.steps.rotation.RefreshTokens(),
            new dev.kubeone.steps.rotation.RestartWorkloads(),
            new dev.kubeone.steps.rotation.RewriteSecrets(),
            new dev.kubeone.steps.updates.CheckBoot(),
            new dev.kubeone.steps.updates.FetchUpdates(),
            new dev.kubeone.steps.updates.InstallUpdates(),
            new dev.kubeone.steps.updates.RebootHost(),
            new dev.kubeone.steps.workloads.AwaitSystemWorkloads(),
            new dev.kubeone.steps.workloads.CheckHttp(),
            new dev.kubeone.steps.workloads.CheckJob(),
            new dev.kubeone.steps.workloads.CheckWorkloads());

    private static final Map<String, Step<?>> BY_NAME =
            known().collect(Collectors.toUnmodifiableMap(Step::name, Function.identity(), (one, same) -> one));

    private Steps() {}

    /** Every step that a plan can get. A step can appear more than once. */
    public static Stream<Step<?>> all() {
        return Stream.concat(FeatureIndex.steps().stream(), REQUESTED.stream());
    }

    /** Returns {@link #all}, and those that appear only in stored plans. */
    public static Stream<Step<?>> known() {
        return Stream.concat(all(), Stream.of(new DeployMetricsServer(), new SnapshotEtcd()));
    }

    /** @throws OperatorException of kind USAGE if the step is unknown because a different version created the plan */
    public static Step<?> named(String name) {
        var step = BY_NAME.get(name);
        if (step == null) {
            throw FailureKind.USAGE.error(
                    "run step " + name,
                    "",
                    "the step is unknown to this worker because the plan was created by a different version",
                    "run a worker of that version, or cancel and start again");
        }
        return step;
    }
}
