package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ApiProbe;
import dev.kubeone.lab.ChangingCluster;
import dev.kubeone.lab.LabHosts;
import java.time.Duration;
import org.awaitility.Awaitility;

/** The control plane with the virtual IP loses power, and later returns without a command. */
final class CutPowerOfVirtualIp extends Scenario {
    static String holder(LabHosts hosts, ChangingCluster cluster) {
        var holders = cluster.controlPlanes.stream()
                .filter(host -> !hosts.onHost(host, "ip -o address show to " + cluster.address(9))
                        .isBlank())
                .toList();
        assertThat(holders).as("hosts with the virtual IP").hasSize(1);
        return holders.get(0);
    }

    @Override
    void run() {
        var holder = holder(hosts, cluster);
        availability.expectFailureOf(holder);

        try (var probe = new ApiProbe(hosts, 5)) {
            faults().cutPower(holder);
            var sent = probe.sent();
            Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> probe.sent() > sent + 100);
            System.out.println("  no write for " + probe.longestGap().toMillis() + " ms; " + probe.summary());
            assertThat(probe.longestGap()).isLessThan(Duration.ofSeconds(5));
        }

        hosts.lab("start", holder);
        var seconds = hosts.onHost(
                holder,
                "until curl -fks -o /dev/null --max-time 2 https://127.0.0.1:6443/readyz; do ((SECONDS < 120)) || exit; sleep 1; done; echo $SECONDS");
        System.out.println("  its API server was ready after " + seconds.strip() + " s");
        faults().awaitRecovery(holder);
    }
}
