package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.UpgradedCluster;

/** Upgrades every system, and restores the bare snapshot that the upgrade took of the previous release. */
final class UpgradeAndRestoreItsSnapshot extends Scenario {
    @Override
    void run() {
        cluster.version(Chain.CURRENT);

        apply();

        UpgradedCluster.assertEveryHostAt(lab, Chain.CURRENT, cluster.controlPlanes, cluster.workers);
        availability.assertKept();

        data().diverge();
        availability.expectOutage();
        invariants.announceRestoreOf(invariants.backups().get(0));
        assertThat(succeed("restore", "-y", "latest")).contains("configmaps/default/after");

        data().assertRestored();
        assertThat(kubectl("-n kube-system get daemonset kube-proxy -o wide")).contains("kube-proxy:v" + Chain.CURRENT);
    }
}
