package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** The cluster was off until all certificates but the CAs expired: kubelets do not start, and admin.conf is rejected. */
final class ExpireCertificates extends Scenario {
    @Override
    void run() {
        availability.expectOutage();
        ExpiredCertificates.plant(hosts, cluster.controlPlanes, List.of(hosts.worker(1)));

        assertThat(client("drift").mustExit(DRIFT).output())
                .contains("certificates have expired", "the kubelet client certificate has expired");
        apply();
    }
}
