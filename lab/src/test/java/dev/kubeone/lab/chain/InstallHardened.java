package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.LabHosts;
import dev.kubeone.lab.UpgradedCluster;
import java.util.List;

/**
 * Installs the current release from a bundle with the settings of the CIS benchmark, after a wrong sudo password and two unusable
 * virtual IPs were refused. The worker is killed during a push.
 */
final class InstallHardened extends Scenario {
    @Override
    void run() {
        var site = new OfflineSite(lab, cluster);
        site.createBundle();
        lab.openAirGap();
        cluster.all().forEach(site::requirePassword);
        cluster.version(Chain.CURRENT);
        cluster.change("features: {cisHardening: {enable: true}}");
        refuseWrongPassword(site);
        cluster.endpoint("virtualIP: " + cluster.address(0));
        assertThat(client("apply", "-y").mustExit(BLOCKED).output())
                .contains("[VirtualIpUsable]", "is in use by the machine");
        cluster.endpoint("virtualIP: 192.0.2.100");
        assertThat(client("apply", "-y").mustExit(BLOCKED).output())
                .contains("[VirtualIpUsable]", "in none of the host's subnets");

        assertThat(lab.attemptsAcrossAirGap()).as("the probe of that address").containsExactly("192.0.2.100");
        refuseDownload();

        cluster.endpoint("virtualIP: " + cluster.address(9));
        installWithKilledWorker();
        assertHardened(hosts);
        assertThat(apply()).contains("Nothing to do");
        site.assertNothingWasDownloaded();
    }

    /** Shows that a download is refused and recorded, then clears the record. */
    private void refuseDownload() {
        hosts.tryOnHost(controlPlane(1), "curl -sS https://registry.k8s.io/v2/").mustExit(7);
        assertThat(lab.attemptsAcrossAirGap()).hasSize(2);
        lab.openAirGap();
    }

    private void refuseWrongPassword(OfflineSite site) {
        site.usePassword("wrong");
        for (var attempt = 0; attempt < 2; attempt++) {
            assertThat(client("apply", "-y").output()).contains("sudo rejected the password of op");
        }
        assertThat(cluster.all().stream()
                        .flatMap(host ->
                                hosts.onHost(host, "journalctl -o cat -t sudo").lines()))
                .filteredOn(line -> line.contains("authentication failure") || line.contains("conversation failed"))
                .as("one attempt for each command")
                .hasSize(2);
        site.usePassword(OfflineSite.PASSWORD);
    }

    private void installWithKilledWorker() {
        onFirst("systemd-run --unit=watch-processes sh -c 'while sleep 0.5; do ps axww -o args; done >/run/processes'");
        try (var client = start("apply", "-y")) {
            UpgradedCluster.await(
                    client,
                    "a part of a package",
                    () -> hosts.soon(controlPlane(1), "find /var/lib/kubeone-bundle/partial -size +1M | grep ."));
            lab.killWorker();
            assertThat(onFirst("ls /var/lib/kubeone-bundle"))
                    .as("the push is unfinished")
                    .doesNotContain("indexed");
            lab.startWorker();
            System.out.println(finish(client).mustSucceed().output());
        }
        assertThat(lab.stateFiles()).as("the push was resumed").contains("; the host already has ");
        var processes = onFirst("systemctl stop watch-processes; sort -u /run/processes; journalctl -o cat");
        assertThat(List.of(processes, lab.history(cluster.name()), lab.workerOutput(), lab.stateFiles()))
                .noneMatch(text -> text.contains(OfflineSite.PASSWORD));
        assertThat(processes).contains("kubeadm init");
    }

    static void assertHardened(LabHosts hosts) {
        for (var host : hosts.names()) {
            assertThat(hosts.onHost(
                            host, "stat -c %a /var/lib/kubelet/config.yaml /lib/systemd/system/kubelet.service"))
                    .as(host)
                    .isEqualTo("600\n600\n");
        }
        assertThat(
                        hosts.onHost(
                                hosts.controlPlane(1),
                                "stat -c '%a %U:%G' /var/lib/etcd && test -s /var/log/kubernetes/audit.log && pgrep -a kube-apiserver"))
                .startsWith("700 etcd:etcd\n")
                .contains(
                        "--audit-log-maxage=30",
                        "--audit-log-maxbackup=10",
                        "--audit-log-maxsize=100",
                        "--service-account-extend-token-expiration=false");
    }
}
