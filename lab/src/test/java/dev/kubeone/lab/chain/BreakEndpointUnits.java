package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ChangingCluster;
import dev.kubeone.lab.LabHosts;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** A virtual IP on several hosts and stopped units of the endpoint are reported, and the units are started again. */
final class BreakEndpointUnits extends Scenario {
    static List<String> holders(LabHosts hosts, ChangingCluster cluster) {
        return cluster.controlPlanes.stream()
                .filter(host -> !hosts.onHost(host, "ip -o address show to " + cluster.address(9))
                        .isBlank())
                .toList();
    }

    @Override
    void run() {
        var rule = " INPUT -p vrrp -j DROP";
        cluster.controlPlanes.forEach(host -> hosts.onHost(host, "iptables -w -I" + rule));
        try {
            Awaitility.await("more holders")
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> holders(hosts, cluster).size() == 3);
            assertThat(client("drift").mustExit(DRIFT).output()).contains("is on 3 hosts at once");
        } finally {
            cluster.controlPlanes.forEach(host -> hosts.onHost(host, "iptables -w -D" + rule));
        }

        hosts.onHost(controlPlane(2), "systemctl disable --now api-endpoint-haproxy api-watchdog");
        assertThat(client("drift").mustExit(DRIFT).output())
                .contains("api-endpoint-haproxy is not running", "api-watchdog is not running");
        apply();
    }
}
