package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

/** A new worker node gets only the current release, without the images of control planes. */
final class AddHostFromBundle extends Scenario {
    @Override
    void run() {
        var site = new OfflineSite(lab, cluster);
        var host = hosts.worker(2);
        hosts.lab(Map.of("LAB_ROLE", "worker"), "host", "up", host, cluster.address(5));
        site.requirePassword(host);
        cluster.workers.add(host);
        site.usePassword(OfflineSite.PASSWORD);

        apply();

        assertThat(hosts.onHost(host, "ctr -n k8s.io images ls -q; find /var/lib/kubeone-bundle"))
                .contains("kube-proxy:v" + Chain.NEWEST)
                .doesNotContain(Chain.CURRENT, "kube-apiserver", "incoming");
        site.assertNothingWasDownloaded();
    }
}
