package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.UpgradedCluster;

/** Upgrades every system, and restores the backup that the upgrade took of the previous release. */
final class UpgradeAndRestoreItsSnapshot extends Scenario {
    @Override
    void run() {
        cluster.version(Chain.NEWEST);

        apply();

        UpgradedCluster.assertEveryHostAt(lab, Chain.NEWEST, cluster.controlPlanes, cluster.workers);
        availability.assertKept();

        data().diverge();
        availability.expectOutage();
        invariants.announceRestoreOf(invariants.backups().get(0));
        assertThat(succeed("restore", "-y", "latest"))
                .contains(
                        "may grant access: secrets/default/before", "the cluster stays at Kubernetes " + Chain.NEWEST);

        data().assertRestored();
        assertThat(kubectl("-n kube-system get daemonset kube-proxy -o wide")).contains("kube-proxy:v" + Chain.NEWEST);
    }
}
