package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ApiProbe;
import dev.kubeone.lab.UpdateSource;
import dev.kubeone.lab.UpgradedCluster;

/** Installs an update and reboots every host, with hooks and without a failed request. The worker is killed during a reboot. */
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
        cluster.change(HOOKS);
        for (var host : hosts.names()) {
            UpdateSource.on(hosts, host).installed("libexample").offer("libexample", 2);
            hosts.onHost(host, COUNT_BOOTS);
        }

        try (var probe = new ApiProbe(hosts, 10);
                var client = start("patch", "-y")) {
            var second = controlPlane(2);
            UpgradedCluster.await(
                    client,
                    "the reboot of " + second,
                    () -> hosts.soon(second, "test -e /var/lib/kubeone/reboot && ! pgrep -x etcd"));
            lab.killWorker();
            UpgradedCluster.await(client, "its boot", () -> hosts.soon(second, "test -s /var/tmp/boots"));
            lab.startWorker();
            finish(client).mustSucceed();
            System.out.println("  " + probe.summary());
            assertThat(probe.failed()).isEmpty();
        }

        for (var host : hosts.names()) {
            assertThat(hosts.onHost(host, "cat /var/tmp/boots"))
                    .as("boots of " + host)
                    .isEqualTo("x");
            assertThat(UpdateSource.on(hosts, host).version("libexample")).isEqualTo("2");
            assertThat(hosts.onHost(host, "cat /var/tmp/hooks").lines())
                    .containsExactly(
                            "patch beforeDrain " + host, "patch afterUncordon " + host, "patch afterUncordon " + host);
        }
        assertThat(succeed("patch", "-y")).contains("Nothing to do");
    }
}
