package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.UpgradedCluster;
import java.time.Duration;

/** One run takes the rescued cluster from 1.34 to the newest release. Its worker node skips the kubeadm of the releases between. */
final class UpgradeThreeReleases extends Scenario {
    @Override
    void run() {
        cluster.change("{versions: {kubernetes: " + Chain.NEWEST + "}, upgrade: null}");
        assertThat(shown(PARKED, "start-upgrade", "-y"))
                .contains("etcd 3.7.0-0 rejects", "experimental-warning-apply-duration");
        cancel();
        assertThat(onFirst("kubeadm version -o short")).contains(UpgradeOldRelease.TARGET);
        cluster.change(
                "controlPlaneComponents: {etcd: {flags: {experimental-warning-apply-duration: null, warning-apply-duration: 500ms}}}");

        try (var client = start("start-upgrade", "-y")) {
            var output = client.await(Duration.ofMinutes(30)).mustSucceed().output();
            System.out.println(output);
            UpgradedCluster.assertDrained(cluster, output, 1);
        }

        UpgradedCluster.assertEveryHostAt(lab, Chain.NEWEST, cluster.controlPlanes, cluster.workers);
        onFirst("pgrep -f 'etcd .*--warning-apply-duratio[n]=500ms'");
        assertThat(kubectl("-n kube-system get daemonsets -o name")).doesNotContain("kube-proxy");
        assertThat(kubectl("get nodes -o jsonpath={..capacity.pods}")).isEqualTo("250 250 250 250");
        new OrderDatabase(this).assertIntact();
    }
}
