package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ApiProbe;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.awaitility.Awaitility;

/** The timers of all control planes fire together, and renew certificates with 20 days left in turn, without a failed request. */
final class RenewWithoutWorker extends Scenario {
    /** Lets the real timer elapse now. */
    private static final String FIRE = """
            set -e
            printf '[Timer]\\nOnActiveSec=1\\nRandomizedDelaySec=0\\nAccuracySec=1\\n' |
              install -D -m 644 /dev/stdin /run/systemd/system/control-plane-upkeep.timer.d/now.conf
            systemctl daemon-reload
            systemctl restart control-plane-upkeep.timer
            timeout 30 sh -c 'until [ -d /run/control-plane-upkeep ]; do sleep 0.2; done'
            rm -r /run/systemd/system/control-plane-upkeep.timer.d
            systemctl daemon-reload
            """;

    /** Prints when the certificate was written, and when the service exited. */
    private static final String TIMES = """
            stat -c %Y /etc/kubernetes/pki/apiserver.crt
            date -d "$(systemctl show --value -p ExecMainExitTimestamp control-plane-upkeep.service)" +%s
            """;

    @Override
    void run() {
        cluster.controlPlanes.forEach(host -> ExpiredCertificates.plantExpiring(hosts, host, 20));
        var before = client("status");
        assertThat(before.code()).isNotZero();
        assertThat(before.output()).contains("expires within 21 days");
        var processes = cluster.controlPlanes.stream().map(this::components).toList();

        lab.killWorker();
        try (var probe = new ApiProbe(hosts, 5)) {
            cluster.controlPlanes.forEach(host -> hosts.onHost(host, FIRE));
            for (var host : cluster.controlPlanes) {
                Awaitility.await("the upkeep of " + host)
                        .atMost(Duration.ofMinutes(10))
                        .pollInterval(Duration.ofSeconds(2))
                        .until(() -> hosts.soon(host, "test ! -d /run/control-plane-upkeep"));
                System.out.println(hosts.onHost(host, "journalctl -q -u control-plane-upkeep"));
            }
            System.out.println("  " + probe.summary());
            assertThat(probe.failed()).isEmpty();
        } finally {
            lab.startWorker();
        }

        var turns = cluster.controlPlanes.stream()
                .map(host ->
                        hosts.onHost(host, TIMES).lines().map(Long::valueOf).toList())
                .sorted(Comparator.comparing(times -> times.get(0)))
                .flatMap(List::stream);
        assertThat(turns).as("start and end of each renewal").isSorted();
        assertThat(cluster.controlPlanes.stream().flatMap(host -> components(host).stream()))
                .hasSize(9)
                .doesNotContainAnyElementsOf(
                        processes.stream().flatMap(List::stream).toList());
        assertThat(succeed("status", "--all"))
                .containsPattern("upkeep .* healthy")
                .doesNotContain("expires within");
    }

    private List<String> components(String host) {
        return hosts.onHost(host, "pgrep -f '^kube-(apiserver|controller-manager|scheduler) '")
                .lines()
                .map(process -> host + ":" + process)
                .toList();
    }
}
