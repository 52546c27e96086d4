package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The settings of the CIS benchmark that kubeadm does not apply, on running and new nodes and after an upgrade. */
@OnLabHosts
@Tag(Tier.HOSTS)
class HardeningE2E {
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";
    private static final String SWITCH = "features: {cisHardening: {enable: true}}\n";
    private static final String KUBELET_FILES = "/var/lib/kubelet/config.yaml /lib/systemd/system/kubelet.service";

    @Test
    void aRunningClusterIsHardenedAndStaysSoAfterAnUpgrade() {
        try (var cluster = new LabCluster(1, 1, Map.of())) {
            var hosts = cluster.hosts();
            var text = hosts.manifest("hardened");
            apply(cluster, cluster.write("default", text.replace(TO, FROM)));
            assertModes(hosts);
            assertThat(hosts.onHost(hosts.controlPlane(1), "stat -c %U /var/lib/etcd; pgrep -a kube-apiserver"))
                    .startsWith("root")
                    .doesNotContain("--audit-log-path", "extend-token");

            // A node whose files and record have the modes of kubeadm and the packages.
            hosts.onHost(
                    hosts.worker(1),
                    "chmod 644 " + KUBELET_FILES + "; sed -i '/config.yaml/s/^600/644/' /var/lib/kubeone/record/modes");
            apply(cluster, cluster.write("hardened", text.replace(TO, FROM) + SWITCH));
            assertHardened(hosts);

            apply(cluster, cluster.write("upgraded", text + SWITCH));
            assertHardened(hosts);
        }
    }

    @Test
    void aNewClusterIsHardened() {
        try (var cluster = new LabCluster(1, 1, Map.of())) {
            apply(cluster, cluster.write("new", cluster.hosts().manifest("hardened") + SWITCH));

            assertHardened(cluster.hosts());
        }
    }

    private static void apply(LabCluster cluster, Path manifest) {
        try (var client = cluster.startApply(manifest)) {
            client.await(Duration.ofMinutes(12)).mustSucceed();
        }
        assertThat(cluster.client("apply", "-y", "-m", manifest.toString())
                        .mustSucceed()
                        .output())
                .containsIgnoringCase("nothing to do");
    }

    private static void assertModes(LabHosts hosts) {
        for (var host : hosts.names()) {
            assertThat(hosts.onHost(host, "stat -c %a " + KUBELET_FILES))
                    .as(host)
                    .isEqualTo("600\n600\n");
        }
        assertThat(hosts.onHost(hosts.controlPlane(1), "stat -c %a /var/lib/etcd"))
                .isEqualTo("700\n");
    }

    private static void assertHardened(LabHosts hosts) {
        assertModes(hosts);
        var host = hosts.controlPlane(1);
        assertThat(hosts.onHost(host, "stat -c %U:%G /var/lib/etcd")).isEqualTo("etcd:etcd\n");
        assertThat(hosts.onHost(host, "test -s /var/log/kubernetes/audit.log && pgrep -a kube-apiserver"))
                .contains(
                        "--audit-log-maxage=30",
                        "--audit-log-maxbackup=10",
                        "--audit-log-maxsize=100",
                        "--service-account-extend-token-expiration=false");
    }
}
