package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Continues with a cluster that the previous release installed, and whose API servers need a file of the user. */
@OnLabHosts.HighlyAvailable
@Isolated("it measures availability")
@Tag(Tier.RELEASE)
class MigrationE2E {
    private static final String PREVIOUS_RELEASE = "9264df33";
    private static final String FILE = "/etc/kubernetes/pki/users/authentication.yaml";
    private static final String FLAGS =
            "controlPlaneComponents: {apiServer: {flags: {authentication-config: " + FILE + "}}}\n";

    @Test
    void applyMigratesItWithoutAFailedRequestAndARecoveryKeepsTheFile() {
        var released = Checkout.released(PREVIOUS_RELEASE);
        try (var lab = new LabCluster(new LabHosts(3, 0), Map.of(), released)) {
            var hosts = lab.hosts();
            var cluster = new ChangingCluster(lab, "older", hosts.manifest("older"), FLAGS);
            cluster.controlPlanes.addAll(hosts.names());
            hosts.names()
                    .forEach(host -> hosts.onHost(
                            host,
                            "printf 'apiVersion: apiserver.config.k8s.io/v1\\nkind: AuthenticationConfiguration\\n# %s\\n' $(hostname) | install -D /dev/stdin "
                                    + FILE));
            cluster.apply().mustSucceed();
            cluster.writeData();

            lab.upgradeProduct();
            migrate(lab, cluster);
            recover(lab, cluster);
        }
    }

    private static void migrate(LabCluster lab, ChangingCluster cluster) {
        var hosts = lab.hosts();
        try (var probe = new ApiProbe(hosts, 10)) {
            cluster.repair("migrated");
            System.out.println("migration: " + probe.summary());
            assertThat(probe.failed())
                    .as("load balancer log:%n%s", hosts.balancerLog())
                    .isEmpty();
        }
        lab.client("drift", "-m", cluster.manifest().toString()).mustSucceed();
        hosts.names()
                .forEach(host ->
                        assertThat(hosts.onHost(host, "pgrep -ax etcd")).contains("--initial-cluster-state=existing"));
    }

    /** The second host is cleaned and keeps its own file. The third is new and receives the survivor's. */
    private static void recover(LabCluster lab, ChangingCluster cluster) {
        var hosts = lab.hosts();
        cluster.reinstall(hosts.controlPlane(3));
        hosts.onHost(hosts.controlPlane(2), "systemctl stop kubelet; pkill -KILL -x etcd");
        Awaitility.await("the loss of quorum")
                .atMost(Duration.ofMinutes(1))
                .until(() -> hosts.soon(
                        hosts.controlPlane(1),
                        "curl -s http://127.0.0.1:2381/metrics | grep -x 'etcd_server_has_leader 0'"));

        lab.client(
                        "etcd",
                        "recover",
                        "-y",
                        "--from",
                        hosts.controlPlane(1),
                        "-m",
                        cluster.manifest().toString())
                .mustSucceed();
        cluster.repair("rejoined");

        assertThat(hosts.onHost(hosts.controlPlane(2), "cat " + FILE)).contains(hosts.controlPlane(2));
        assertThat(hosts.onHost(hosts.controlPlane(3), "cat " + FILE)).contains(hosts.controlPlane(1));
    }
}
