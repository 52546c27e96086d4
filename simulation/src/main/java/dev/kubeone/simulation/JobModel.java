package dev.kubeone.simulation;

import dev.kubeone.steps.kubeadm.KubeletSettings;
import dev.kubeone.steps.pki.TrustedCertificates;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The simulated behavior of one kind of job.
 *
 * @param duration the typical duration on a real host
 * @param obstacle the last output line if the job would fail, or empty
 * @param output the output for a given environment
 * @param effect the change to the host on success
 */
record JobModel(
        Duration duration,
        Function<JobPreconditions, Optional<String>> obstacle,
        Function<Map<String, String>, List<String>> output,
        BiConsumer<HostModel, LedgerEntry> effect) {

    /** For jobs whose effect is not simulated. */
    private static final BiConsumer<HostModel, LedgerEntry> NOTHING = JobModel::leaveNothing;

    private static final Map<String, JobModel> BY_NAME = new TreeMap<>(Map.of(
            "PrepareOs",
            new JobModel(
                    Duration.ofMillis(1500),
                    JobPreconditions::noObstacle,
                    environment -> List.of(
                            "kubeone: changed host belongs to cluster " + environment.get("CLUSTER"),
                            "kubeone: changed swap off",
                            "kubeone: changed kernel modules and settings"),
                    HostModel::prepareOs),
            "ConfigureRepositories",
            new JobModel(
                    Duration.ofSeconds(4),
                    JobPreconditions::noObstacle,
                    environment -> List.of("fetching signing keys", "kubeone: changed package lists refreshed"),
                    HostModel::configureRepositories),
            "InstallContainerd",
            new JobModel(
                    Duration.ofSeconds(8),
                    JobPreconditions::noObstacle,
                    environment -> List.of(
                            "Unpacking containerd.io ...",
                            "Setting up containerd.io ...",
                            "kubeone: changed containerd.io " + environment.get("CONTAINERD_VERSION"),
                            "kubeone: changed containerd started"),
                    HostModel::installContainerd),
            "InstallKubernetes",
            new JobModel(
                    Duration.ofSeconds(10),
                    JobPreconditions::noObstacle,
                    environment -> List.of(
                            "Unpacking kubelet, kubeadm, kubectl, kubernetes-cni ...",
                            "kubeone: changed kubelet, kubeadm, kubectl " + environment.get("KUBERNETES_VERSION"),
                            "kubeone: changed kubelet enabled"),
                    HostModel::installKubernetes),
            "PullImages",
            new JobModel(
                    Duration.ofSeconds(12),
                    JobPreconditions::cannotPull,
                    environment -> List.of(
                            "kubeone: changed " + environment.get("SANDBOX_IMAGE"),
                            "kubeone: changed images of Kubernetes " + environment.get("KUBERNETES_VERSION")),
                    NOTHING),
            "KubeadmInit",
            new JobModel(
                    Duration.ofSeconds(22),
                    JobPreconditions::cannotInitialise,
                    environment -> List.of(
                            "[preflight] Running pre-flight checks",
                            "[certs] Generating certificates and keys",
                            "[control-plane] Creating static Pod manifests",
                            "[wait-control-plane] Waiting for the kubelet to boot up the control plane",
                            "[addons] Applied essential addon: CoreDNS",
                            "kubeone: changed control plane initialized"),
                    HostModel::join),
            "JoinControlPlane",
            new JobModel(
                    Duration.ofSeconds(16),
                    JobPreconditions::cannotJoin,
                    environment -> List.of(
                            "[preflight] Reading configuration from the cluster",
                            "[etcd] Announced new etcd member joining to the existing etcd cluster",
                            "[kubelet-start] Starting the kubelet",
                            "kubeone: changed joined the cluster"),
                    HostModel::join),
            "JoinWorker",
            new JobModel(
                    Duration.ofSeconds(8),
                    JobPreconditions::cannotJoin,
                    environment -> List.of(
                            "[preflight] Reading configuration from the cluster",
                            "[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap",
                            "kubeone: changed joined the cluster"),
                    HostModel::join),
            "CheckPodNetwork",
            new JobModel(
                    Duration.ofSeconds(1),
                    JobPreconditions::podCannotAnswer,
                    environment -> List.of("kubeone: pods on this node reach services and DNS"),
                    NOTHING),
            "ResetHost",
            new JobModel(
                    Duration.ofSeconds(15),
                    JobPreconditions::noObstacle,
                    environment -> List.of(
                            "[reset] Stopping the kubelet service",
                            "kubeone: changed kubeadm reset",
                            "kubeone: changed files of cluster " + environment.get("CLUSTER") + " removed"),
                    HostModel::reset)));

    static {
        BY_NAME.put(
                "ConfigureKubelet",
                new JobModel(
                        Duration.ofMillis(500),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed " + KubeletSettings.PATH),
                        HostModel::configureKubelet));
        BY_NAME.put(
                "UpgradeKubeadm",
                new JobModel(
                        Duration.ofSeconds(6),
                        JobPreconditions::noObstacle,
                        environment -> List.of(
                                "Unpacking kubeadm ...",
                                "kubeone: changed kubeadm=" + environment.get("KUBERNETES_VERSION")),
                        HostModel::upgradeKubeadm));
        BY_NAME.put(
                "PrefetchUpgrade",
                new JobModel(
                        Duration.ofSeconds(15),
                        JobPreconditions::cannotPull,
                        environment -> List.of("kubeone: changed images of " + environment.get("KUBERNETES_VERSION")),
                        NOTHING));
        BY_NAME.put(
                "RecordFiles",
                new JobModel(
                        Duration.ofSeconds(1),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed 8 files recorded"),
                        HostModel::recordFiles));
        BY_NAME.put(
                "HardenHost",
                new JobModel(
                        Duration.ofMillis(300),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed mode of /var/lib/kubelet/config.yaml 600"),
                        NOTHING));
        BY_NAME.put(
                "InheritSettings",
                new JobModel(
                        Duration.ofMillis(500),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed 8 files recorded"),
                        HostModel::recordFiles));
        BY_NAME.put(
                "SaveControlPlane",
                new JobModel(
                        Duration.ofSeconds(1),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed saved in " + environment.get("DIRECTORY")),
                        NOTHING));
        BY_NAME.put(
                "RecordOwnership",
                new JobModel(
                        Duration.ofMillis(200),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed /var/lib/kubeone/cluster"),
                        HostModel::recordOwnership));
        BY_NAME.put(
                "RecordCompletion",
                new JobModel(
                        Duration.ofSeconds(1),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed " + environment.get("FILE")),
                        HostModel::recordCompletion));
        BY_NAME.put(
                "RegisterNode",
                new JobModel(
                        Duration.ofSeconds(3),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed kubelet restarted"),
                        NOTHING));
        BY_NAME.put(
                "RenewCertificates",
                new JobModel(
                        Duration.ofSeconds(40),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed certificates of the control plane"),
                        NOTHING));
        BY_NAME.put(
                "RestoreFiles",
                new JobModel(
                        Duration.ofSeconds(20),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed files restored"),
                        NOTHING));
        BY_NAME.put(
                "RestartWithProxy",
                new JobModel(
                        Duration.ofSeconds(3),
                        JobPreconditions::noObstacle,
                        environment ->
                                List.of("kubeone: changed containerd restarted", "kubeone: changed kubelet restarted"),
                        HostModel::restartWithProxy));
        BY_NAME.put(
                "TrustCertificates",
                new JobModel(
                        Duration.ofSeconds(3),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed " + TrustedCertificates.PATH),
                        HostModel::trustCertificates));
        BY_NAME.put(
                "ConfigureApiServer",
                new JobModel(
                        Duration.ofSeconds(35),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed API server configured"),
                        NOTHING));
        BY_NAME.put(
                "ConfigureComponents",
                new JobModel(
                        Duration.ofSeconds(25),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed kube-scheduler configured"),
                        NOTHING));
        BY_NAME.put(
                "DecryptSecrets",
                new JobModel(
                        Duration.ofSeconds(30),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed Secrets decrypted"),
                        NOTHING));
        BY_NAME.put(
                "EncryptSecrets",
                new JobModel(
                        Duration.ofSeconds(30),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed Secrets encrypted"),
                        NOTHING));
        BY_NAME.put(
                "RestorePackages",
                new JobModel(
                        Duration.ofSeconds(8),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed " + environment.get("PACKAGES")),
                        HostModel::restorePackages));
        BY_NAME.put(
                "FindVersion",
                new JobModel(
                        Duration.ofSeconds(9),
                        JobPreconditions::cannotPull,
                        environment -> List.of(
                                "kubeone: packages of " + environment.get("KUBERNETES_VERSION") + " are available"),
                        NOTHING));
        BY_NAME.put(
                "RemoveEtcdMember",
                new JobModel(
                        Duration.ofSeconds(1),
                        JobPreconditions::noObstacle,
                        environment ->
                                List.of("kubeone: changed etcd member " + environment.get("MEMBER_NAME") + " removed"),
                        NOTHING));
        BY_NAME.put(
                "ResetNode",
                new JobModel(
                        Duration.ofSeconds(15),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed node " + environment.get("NODE") + " reset"),
                        HostModel::resetNode));
        BY_NAME.put("FetchUpdates", unmodeled(8, "packages downloaded"));
        BY_NAME.put(
                "InstallUpdates",
                new JobModel(
                        Duration.ofSeconds(20),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed packages installed"),
                        HostModel::installUpdates));
        BY_NAME.put("RebootHost", unmodeled(45, "rebooted"));
        BY_NAME.put("ConfigureFirewall", unmodeled(1, "firewall rules"));
        BY_NAME.put("CheckBoot", unmodeled(1, "nothing"));
        BY_NAME.put("RunHook", unmodeled(1, "the hook succeeded"));
        BY_NAME.put("PrepareRestore", unmodeled(2, "snapshot restored"));
        BY_NAME.put("PrepareSurvivor", unmodeled(3, "single-member cluster prepared"));
        BY_NAME.put("PruneKeptData", unmodeled(1, "old copies deleted"));
        BY_NAME.put("UpdateRestoredObjects", unmodeled(1, "ConfigMaps"));
        BY_NAME.put("RestoreAddons", unmodeled(1, "kubeadm-config"));
        BY_NAME.put("RemoveLostNodes", unmodeled(2, "Nodes deleted"));
        BY_NAME.put("RemoveLostPods", unmodeled(2, "pods deleted"));
        BY_NAME.put("ReplaceEtcdData", unmodeled(1, "etcd data replaced"));
        BY_NAME.put("RestartNodeAgents", unmodeled(5, "kubelet and network agents restarted"));
        BY_NAME.put("RetireMember", unmodeled(3, "former member stopped"));
        BY_NAME.put("StartControlPlane", unmodeled(15, "kubelet started"));
        BY_NAME.put("StopControlPlane", unmodeled(3, "control plane stopped"));
        BY_NAME.put("PrepareRotation", unmodeled(2, "files of the rotation prepared"));
        BY_NAME.put("RecordRotation", unmodeled(1, "state of the rotation"));
        BY_NAME.put("InstallKeys", unmodeled(25, "control plane restarted"));
        BY_NAME.put("FollowCa", unmodeled(4, "kubelet restarted"));
        BY_NAME.put("PublishCa", unmodeled(2, "ConfigMaps"));
        BY_NAME.put("RefreshTokens", unmodeled(4, "kubelet restarted"));
        BY_NAME.put("RewriteSecrets", unmodeled(3, "all secrets rewritten"));
        BY_NAME.put("PublishEndpoint", unmodeled(10, "ConfigMaps"));
        BY_NAME.put("RecordEndpoint", unmodeled(1, "ConfigMap kube-system/kubeadm-config"));
        BY_NAME.put(
                "CheckEndpoint",
                new JobModel(Duration.ofSeconds(1), JobPreconditions::noObstacle, environment -> List.of(), NOTHING));
        BY_NAME.put(
                "MoveKubeconfigs",
                new JobModel(
                        Duration.ofSeconds(4),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed kubelet restarted"),
                        HostModel::moveKubeconfigs));
        BY_NAME.put(
                "ConfigureBalancer",
                new JobModel(
                        Duration.ofSeconds(6),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed keepalived and haproxy"),
                        HostModel::configureBalancer));
        BY_NAME.put(
                "ConfigureWatchdog",
                new JobModel(
                        Duration.ofSeconds(1),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed api-watchdog"),
                        HostModel::configureWatchdog));
        BY_NAME.put(
                "ConfigureUpkeep",
                new JobModel(
                        Duration.ofSeconds(1),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed control-plane-upkeep.timer"),
                        HostModel::configureUpkeep));
        BY_NAME.put(
                "WriteFiles",
                new JobModel(
                        Duration.ofSeconds(1),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed " + environment.get("CUSTOM_FILE_0__PATH")),
                        HostModel::writeFiles));
        BY_NAME.put(
                "RemoveFiles",
                new JobModel(
                        Duration.ofSeconds(1),
                        JobPreconditions::noObstacle,
                        environment -> List.of("kubeone: changed " + environment.get("OBSOLETE_FILES") + " removed"),
                        HostModel::removeFiles));
        BY_NAME.put("PushPackages", onStock(JobPreconditions::noObstacle, BundleStock::pushPackages));
        BY_NAME.put("PushImages", onStock(JobPreconditions::noContainerd, BundleStock::pushImages));
        BY_NAME.put("PruneBundle", onStock(JobPreconditions::noContainerd, BundleStock::prune));
        BY_NAME.put("ProtectEtcd", unmodeled(35, "etcd configured"));
        BY_NAME.put("DefragmentMember", unmodeled(2, "etcd defragmented"));
        BY_NAME.put("KubeadmUpgradeApply", kubeadmUpgrade(Duration.ofSeconds(75), JobPreconditions::cannotUpgrade));
        BY_NAME.put("KubeadmUpgradeNode", kubeadmUpgrade(Duration.ofSeconds(60), JobPreconditions::cannotUpgradeNode));
        BY_NAME.put(
                "UpgradeKubelet",
                new JobModel(
                        Duration.ofSeconds(8),
                        JobPreconditions::kubeletTooNew,
                        environment -> List.of("Unpacking kubelet, kubectl ...", "kubeone: changed kubelet restarted"),
                        HostModel::upgradeKubelet));
    }

    /** The data in etcd, keys, certificates and the effects of reboots and hooks are not simulated. */
    private static JobModel unmodeled(int seconds, String change) {
        return new JobModel(
                Duration.ofSeconds(seconds),
                JobPreconditions::noObstacle,
                environment -> List.of("kubeone: changed " + change),
                NOTHING);
    }

    private static JobModel onStock(
            Function<JobPreconditions, Optional<String>> obstacle, BiConsumer<BundleStock, LedgerEntry> effect) {
        return new JobModel(
                Duration.ofSeconds(5),
                obstacle,
                environment -> List.of("kubeone: changed the host's part of the bundle"),
                (host, entry) -> effect.accept(host.stock(), entry));
    }

    private static JobModel kubeadmUpgrade(Duration duration, Function<JobPreconditions, Optional<String>> obstacle) {
        return new JobModel(
                duration,
                obstacle,
                environment -> List.of(
                        "[upgrade/preflight] Running preflight checks",
                        "[upgrade/staticpods] Component \"etcd\" upgraded successfully!",
                        "[upgrade/staticpods] Component \"kube-apiserver\" upgraded successfully!",
                        "kubeone: changed control plane " + environment.get("KUBERNETES_VERSION")),
                HostModel::upgradeControlPlane);
    }

    boolean leavesNothing() {
        return effect == NOTHING;
    }

    /** @throws IllegalArgumentException if the job has no simulation */
    static JobModel of(String name) {
        var model = BY_NAME.get(name);
        if (model == null) {
            throw new IllegalArgumentException(
                    "job " + name + " is not simulated; known jobs: " + String.join(", ", BY_NAME.keySet()));
        }
        return model;
    }

    /** Varies the duration slightly and deterministically by host. */
    double durationMs(String name, SimulatedHost host) {
        var spread = Math.floorMod((name + host.key()).hashCode(), 401) / 1000.0;
        return duration.toMillis() * (0.8 + spread) * host.faults().slow();
    }

    private static void leaveNothing(HostModel host, LedgerEntry entry) {}
}
