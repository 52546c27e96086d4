package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.HostScan;
import java.util.List;

/** The workload's budget cannot be kept, and a reset must not wait for it. The worker is killed while the hosts are reset. */
final class ResetWithKilledWorkers extends Scenario {
    @Override
    void run() {
        assertThat(new HostScan(hosts).findings(controlPlane(1)))
                .as("the scan can see a cluster")
                .isNotEmpty();

        killingAt(List.of("ResetHost"), "start-reset");

        assertThat(cluster.all()).flatMap(new HostScan(hosts)::findings).isEmpty();
        for (var host : cluster.controlPlanes) {
            assertThat(
                            hosts.onHost(
                                    host,
                                    "ip -o address; ps -e; ls /etc/systemd/system /etc/apt/sources.list.d; ls /var/lib | sed -n /kubeone/p"))
                    .doesNotContain(
                            cluster.address(9), "haproxy", "keepalived", "api-watchdog", "upkeep", "kubeone-bundle");
        }
        assertThat(succeed("start-reset", "-y")).contains("othing to do");
    }

    @Override
    boolean endsHealthy() {
        return false;
    }
}
