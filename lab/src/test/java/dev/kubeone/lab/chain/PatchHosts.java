package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ApiProbe;
import dev.kubeone.lab.UpdateSource;
import dev.kubeone.lab.UpgradedCluster;
import java.util.List;

/** Patches and reboots the holder of the virtual IP and the worker node, with hooks and without a failed request. The worker is killed during a reboot. */
final class PatchHosts extends Scenario {
    private static final String HOOKS = """
            hooks:
              beforeDrain:
                - name: record
                  script: echo "$KUBEONE_OPERATION $KUBEONE_HOOK $KUBEONE_NODE" >>/var/tmp/hooks
              afterUncordon:
                - name: record
                  intervalSeconds: 1
                  script: |
                    echo "$KUBEONE_OPERATION $KUBEONE_HOOK $KUBEONE_NODE" >>/var/tmp/hooks
                    test "$(wc -l </var/tmp/hooks)" -ge 3 || exit 75
            """;
    /** The lab's distribution has newer packages than its host image. */
    private static final String COUNT_BOOTS = """
            rm -f /etc/apt/sources.list.d/distribution.list /var/tmp/hooks
            : >/var/tmp/boots
            printf '%s\\n' 'w+! /var/tmp/boots - - - - x' >/etc/tmpfiles.d/boots.conf
            """;

    @Override
    void run() {
        var holder = CutPowerOfVirtualIp.holder(hosts, cluster);
        var patched = List.of(holder, hosts.worker(1));
        var command = new String[] {"patch", "-y", "--hosts", String.join(",", patched)};
        cluster.change(HOOKS);
        for (var host : patched) {
            UpdateSource.on(hosts, host).installed("libexample").offer("libexample", 2);
            hosts.onHost(host, COUNT_BOOTS);
        }

        try (var probe = new ApiProbe(hosts, 5);
                var client = start(command)) {
            UpgradedCluster.await(
                    client,
                    "the reboot of " + holder,
                    () -> hosts.soon(holder, "test -e /var/lib/kubeone/reboot && ! pgrep -x etcd"));
            lab.killWorker();
            UpgradedCluster.await(client, "its boot", () -> hosts.soon(holder, "test -s /var/tmp/boots"));
            lab.startWorker();
            finish(client).mustSucceed();
            System.out.println("  " + probe.summary());
            assertThat(probe.failed()).isEmpty();
        }

        for (var host : patched) {
            assertThat(hosts.onHost(host, "cat /var/tmp/boots"))
                    .as("boots of " + host)
                    .isEqualTo("x");
            assertThat(UpdateSource.on(hosts, host).version("libexample")).isEqualTo("2");
            assertThat(hosts.onHost(host, "cat /var/tmp/hooks").lines())
                    .containsExactly(
                            "patch beforeDrain " + host, "patch afterUncordon " + host, "patch afterUncordon " + host);
        }
        assertThat(succeed(command)).contains("Nothing to do");
    }
}
