package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.LabHosts;

/** Installs the current release with the settings of the CIS benchmark, after two unusable virtual IPs were refused. */
final class InstallHardened extends Scenario {
    @Override
    void run() {
        hosts.addDistributionSource();
        cluster.version(Chain.CURRENT);
        cluster.change("features: {cisHardening: {enable: true}}");
        cluster.endpoint("virtualIP: " + cluster.address(0));
        assertThat(client("apply", "-y").mustExit(BLOCKED).output())
                .contains("[VirtualIpUsable]", "is in use by the machine");
        cluster.endpoint("virtualIP: 192.0.2.100");
        assertThat(client("apply", "-y").mustExit(BLOCKED).output())
                .contains("[VirtualIpUsable]", "in none of the host's subnets");

        cluster.endpoint("virtualIP: " + cluster.address(9));
        apply();

        assertHardened(hosts);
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
