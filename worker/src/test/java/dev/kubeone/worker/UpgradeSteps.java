package dev.kubeone.worker;

import java.util.Set;

/** Expected properties of an upgrade's steps. */
final class UpgradeSteps {
    /** Steps that run as jobs on hosts, so the ledger shows when they are in progress. */
    static final Set<String> JOBS = Set.of(
            "ConfigureRepositories",
            "UpgradeKubeadm",
            "PrefetchUpgrade",
            "KubeadmUpgradeApply",
            "KubeadmUpgradeNode",
            "UpgradeKubelet",
            "RecordFiles");

    /**
     * Jobs of a six-host install. Each host has six to prepare it, and one each to join, record files and check. The three
     * control planes also get the API watchdog and the upkeep timer.
     */
    static final int INSTALLED = 6 * 6 + 6 + 6 + 6 + 2 * 3;

    /** Jobs of the upgrade. Each host has three downloads, and one job each for kubeadm, the kubelet and the record. */
    static final int UPGRADED = 6 * 6;

    private UpgradeSteps() {}

    /** @param step a step ID, such as {@code cp-1/UpgradeKubelet} */
    static boolean isJob(String step) {
        return JOBS.contains(step.split("/")[1]);
    }
}
