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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    private static final String STOCK_CHANGED = "kubeone: changed the host's part of the bundle";
    private static final String[] KUBEADM_UPGRADE = {
        "[upgrade/preflight] Running preflight checks",
        "[upgrade/staticpods] Component \"etcd\" upgraded successfully!",
        "[upgrade/staticpods] Component \"kube-apiserver\" upgraded successfully!",
        "kubeone: changed control plane ${KUBERNETES_VERSION}"
    };
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

    private static final Map<String, Function<JobPreconditions, Optional<String>>> OBSTACLES = Map.ofEntries(
            Map.entry("PullImages", JobPreconditions::cannotPull),
            Map.entry("KubeadmInit", JobPreconditions::cannotInitialise),
            Map.entry("JoinControlPlane", JobPreconditions::cannotJoin),
            Map.entry("JoinWorker", JobPreconditions::cannotJoin),
            Map.entry("CheckPodNetwork", JobPreconditions::podCannotAnswer),
            Map.entry("PrefetchUpgrade", JobPreconditions::cannotPull),
            Map.entry("FindVersion", JobPreconditions::cannotPull),
            Map.entry("PushImages", JobPreconditions::noContainerd),
            Map.entry("PruneBundle", JobPreconditions::noContainerd),
            Map.entry("KubeadmUpgradeApply", JobPreconditions::cannotUpgrade),
            Map.entry("KubeadmUpgradeNode", JobPreconditions::cannotUpgradeNode),
            Map.entry("UpgradeKubelet", JobPreconditions::kubeletTooNew));

    private static final Map<String, JobModel> BY_NAME = new TreeMap<>();

    static {
        job(
                "PrepareOs",
                1.5,
                HostModel::prepareOs,
                "kubeone: changed host belongs to cluster ${CLUSTER}",
                "kubeone: changed swap off",
                "kubeone: changed kernel modules and settings");
        job(
                "ConfigureRepositories",
                4,
                HostModel::configureRepositories,
                "fetching signing keys",
                "kubeone: changed package lists refreshed");
        job(
                "InstallContainerd",
                8,
                HostModel::installContainerd,
                "Unpacking containerd.io ...",
                "Setting up containerd.io ...",
                "kubeone: changed containerd.io ${CONTAINERD_VERSION}",
                "kubeone: changed containerd started");
        job(
                "InstallKubernetes",
                10,
                HostModel::installKubernetes,
                "Unpacking kubelet, kubeadm, kubectl, kubernetes-cni ...",
                "kubeone: changed kubelet, kubeadm, kubectl ${KUBERNETES_VERSION}",
                "kubeone: changed kubelet enabled");
        job(
                "PullImages",
                12,
                NOTHING,
                "kubeone: changed ${SANDBOX_IMAGE}",
                "kubeone: changed images of Kubernetes ${KUBERNETES_VERSION}");
        job(
                "KubeadmInit",
                22,
                HostModel::join,
                "[preflight] Running pre-flight checks",
                "[certs] Generating certificates and keys",
                "[control-plane] Creating static Pod manifests",
                "[wait-control-plane] Waiting for the kubelet to boot up the control plane",
                "[addons] Applied essential addon: CoreDNS",
                "kubeone: changed control plane initialized");
        job(
                "JoinControlPlane",
                16,
                HostModel::join,
                "[preflight] Reading configuration from the cluster",
                "[etcd] Announced new etcd member joining to the existing etcd cluster",
                "[kubelet-start] Starting the kubelet",
                "kubeone: changed joined the cluster");
        job(
                "JoinWorker",
                8,
                HostModel::join,
                "[preflight] Reading configuration from the cluster",
                "[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap",
                "kubeone: changed joined the cluster");
        job("CheckPodNetwork", 1, NOTHING, "kubeone: pods on this node reach services and DNS");
        job(
                "ResetHost",
                15,
                HostModel::reset,
                "[reset] Stopping the kubelet service",
                "kubeone: changed kubeadm reset",
                "kubeone: changed files of cluster ${CLUSTER} removed");
        job("ConfigureKubelet", 0.5, HostModel::configureKubelet, "kubeone: changed " + KubeletSettings.PATH);
        job(
                "UpgradeKubeadm",
                6,
                HostModel::upgradeKubeadm,
                "Unpacking kubeadm ...",
                "kubeone: changed kubeadm=${KUBERNETES_VERSION}");
        job("PrefetchUpgrade", 15, NOTHING, "kubeone: changed images of ${KUBERNETES_VERSION}");
        job("RecordFiles", 1, HostModel::recordFiles, "kubeone: changed 8 files recorded");
        job("HardenHost", 0.3, NOTHING, "kubeone: changed mode of /var/lib/kubelet/config.yaml 600");
        job("InheritSettings", 0.5, HostModel::recordFiles, "kubeone: changed 8 files recorded");
        job("SaveControlPlane", 1, NOTHING, "kubeone: changed saved in ${DIRECTORY}");
        job("RecordOwnership", 0.2, HostModel::recordOwnership, "kubeone: changed /var/lib/kubeone/cluster");
        job("RecordCompletion", 1, HostModel::recordCompletion, "kubeone: changed ${FILE}");
        job("RegisterNode", 3, NOTHING, "kubeone: changed kubelet restarted");
        job("RenewCertificates", 40, NOTHING, "kubeone: changed certificates of the control plane");
        job("RestoreFiles", 20, NOTHING, "kubeone: changed files restored");
        job(
                "RestartWithProxy",
                3,
                HostModel::restartWithProxy,
                "kubeone: changed containerd restarted",
                "kubeone: changed kubelet restarted");
        job("TrustCertificates", 3, HostModel::trustCertificates, "kubeone: changed " + TrustedCertificates.PATH);
        job("ConfigureApiServer", 35, NOTHING, "kubeone: changed API server configured");
        job("ConfigureComponents", 25, NOTHING, "kubeone: changed kube-scheduler configured");
        job("DecryptSecrets", 30, NOTHING, "kubeone: changed Secrets decrypted");
        job("EncryptSecrets", 30, NOTHING, "kubeone: changed Secrets encrypted");
        job("RestorePackages", 8, HostModel::restorePackages, "kubeone: changed ${PACKAGES}");
        job("FindVersion", 9, NOTHING, "kubeone: packages of ${KUBERNETES_VERSION} are available");
        job("RemoveEtcdMember", 1, NOTHING, "kubeone: changed etcd member ${MEMBER_NAME} removed");
        job("ResetNode", 15, HostModel::resetNode, "kubeone: changed node ${NODE} reset");
        unmodeled("FetchUpdates", 8, "packages downloaded");
        job("InstallUpdates", 20, HostModel::installUpdates, "kubeone: changed packages installed");
        unmodeled("RebootHost", 45, "rebooted");
        unmodeled("SwitchKubeProxy", 8, "kube-proxy restarted");
        unmodeled("ConfigureFirewall", 1, "firewall rules");
        unmodeled("CheckBoot", 1, "nothing");
        unmodeled("RunHook", 1, "the hook succeeded");
        unmodeled("PrepareRestore", 2, "snapshot restored");
        unmodeled("PrepareSurvivor", 3, "single-member cluster prepared");
        unmodeled("PruneKeptData", 1, "old copies deleted");
        unmodeled("UpdateRestoredObjects", 1, "ConfigMaps");
        unmodeled("RestoreAddons", 1, "kubeadm-config");
        unmodeled("RemoveLostNodes", 2, "Nodes deleted");
        unmodeled("RemoveLostPods", 2, "pods deleted");
        unmodeled("ReplaceEtcdData", 1, "etcd data replaced");
        unmodeled("RestartNodeAgents", 5, "kubelet and network agents restarted");
        unmodeled("RetireMember", 3, "former member stopped");
        unmodeled("StartControlPlane", 15, "kubelet started");
        unmodeled("StopControlPlane", 3, "control plane stopped");
        unmodeled("PrepareRotation", 2, "files of the rotation prepared");
        unmodeled("RecordRotation", 1, "state of the rotation");
        unmodeled("InstallKeys", 25, "control plane restarted");
        unmodeled("FollowCa", 4, "kubelet restarted");
        unmodeled("PublishCa", 2, "ConfigMaps");
        unmodeled("RefreshTokens", 4, "kubelet restarted");
        unmodeled("RewriteSecrets", 3, "all secrets rewritten");
        unmodeled("PublishEndpoint", 10, "ConfigMaps");
        unmodeled("RecordEndpoint", 1, "ConfigMap kube-system/kubeadm-config");
        job("CheckEndpoint", 1, NOTHING);
        job("MoveKubeconfigs", 4, HostModel::moveKubeconfigs, "kubeone: changed kubelet restarted");
        job("ConfigureBalancer", 6, HostModel::configureBalancer, "kubeone: changed keepalived and haproxy");
        job("ConfigureWatchdog", 1, HostModel::configureWatchdog, "kubeone: changed api-watchdog");
        job("ConfigureUpkeep", 1, HostModel::configureUpkeep, "kubeone: changed control-plane-upkeep.timer");
        job("WriteFiles", 1, HostModel::writeFiles, "kubeone: changed ${CUSTOM_FILE_0__PATH}");
        job("RemoveFiles", 1, HostModel::removeFiles, "kubeone: changed ${OBSOLETE_FILES} removed");
        job("PushPackages", 5, onStock(BundleStock::pushPackages), STOCK_CHANGED);
        job("PushImages", 5, onStock(BundleStock::pushImages), STOCK_CHANGED);
        job("PruneBundle", 5, onStock(BundleStock::prune), STOCK_CHANGED);
        unmodeled("ProtectEtcd", 35, "etcd configured");
        unmodeled("DefragmentMember", 2, "etcd defragmented");
        job("KubeadmUpgradeApply", 75, HostModel::upgradeControlPlane, KUBEADM_UPGRADE);
        job("KubeadmUpgradeNode", 60, HostModel::upgradeControlPlane, KUBEADM_UPGRADE);
        job(
                "UpgradeKubelet",
                8,
                HostModel::upgradeKubelet,
                "Unpacking kubelet, kubectl ...",
                "kubeone: changed kubelet restarted");
    }

    /** @param lines the output, in which ${NAME} stands for a variable of the job */
    private static void job(String name, double seconds, BiConsumer<HostModel, LedgerEntry> effect, String... lines) {
        BY_NAME.put(
                name,
                new JobModel(
                        Duration.ofMillis(Math.round(seconds * 1000)),
                        OBSTACLES.getOrDefault(name, any -> Optional.empty()),
                        environment -> Stream.of(lines)
                                .map(line -> expanded(line, environment))
                                .toList(),
                        effect));
    }

    private static String expanded(String line, Map<String, String> environment) {
        return VARIABLE.matcher(line)
                .replaceAll(name -> Matcher.quoteReplacement(environment.getOrDefault(name.group(1), "")));
    }

    /** The data in etcd, keys, certificates and the effects of reboots and hooks are not simulated. */
    private static void unmodeled(String name, int seconds, String change) {
        job(name, seconds, NOTHING, "kubeone: changed " + change);
    }

    private static BiConsumer<HostModel, LedgerEntry> onStock(BiConsumer<BundleStock, LedgerEntry> effect) {
        return (host, entry) -> effect.accept(host.stock(), entry);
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
