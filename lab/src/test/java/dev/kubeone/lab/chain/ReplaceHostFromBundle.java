package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.HostScan;
import java.util.Map;

/** The successor of a worker node gets only the current release, without the images of control planes. */
final class ReplaceHostFromBundle extends Scenario {
    @Override
    void run() {
        var site = new OfflineSite(lab, cluster);
        var host = hosts.worker(2);
        hosts.lab(Map.of("LAB_ROLE", "worker"), "host", "up", host, cluster.address(5));
        site.requirePassword(host);
        var leaving = cluster.workers.set(0, host);
        site.usePassword(OfflineSite.PASSWORD);

        apply("--remove-hosts");

        assertThat(hosts.onHost(host, "ctr -n k8s.io images ls -q; find /var/lib/kubeone-bundle"))
                .contains("kube-proxy:v" + Chain.NEWEST)
                .doesNotContain(Chain.CURRENT, "kube-apiserver", "incoming");
        assertThat(new HostScan(hosts).findings(leaving)).isEmpty();
        site.assertNothingWasDownloaded();
    }
}
