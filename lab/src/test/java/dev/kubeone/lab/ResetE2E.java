package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Resets broken clusters, and verifies with a scan that the hosts are clean. {@link RunningClusterE2E} resets a healthy one. */
@OnLabHosts.HighlyAvailable
@Chained
@Tag(Tier.HOSTS)
class ResetE2E {
    private static final int DONE_IN_PART = 20;

    private static LabCluster cluster;
    private static LabHosts hosts;
    private static Path manifest;
    private static RestoredCluster commands;

    @BeforeAll
    static void hosts() {
        cluster = new LabCluster(3, 1, Map.of());
        hosts = cluster.hosts();
        manifest = cluster.manifest("gone");
        commands = new RestoredCluster(cluster, manifest);
    }

    @AfterAll
    static void remove() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void aRunningInstallIsCancelledAndReset() {
        try (var client = cluster.startInstall(manifest)) {
            UpgradedCluster.awaitStep(hosts, client, hosts.controlPlane(1), "KubeadmInit");

            assertThat(commands.client("start-reset", "-y").mustSucceed().output())
                    .contains("is locked by another run: Install gone", "Cancellation requested");
            assertThat(client.await(Duration.ofMinutes(1)).output()).contains("cancelled");
        }
        assertClean(hosts, hosts.names());
    }

    @Test
    @Order(2)
    void aClusterWithoutAnApiIsResetAndItsDeadHostsAreFinishedLater() {
        cluster.install(manifest).mustSucceed();
        assertThat(cluster.nodes()).hasSize(4).allMatch(node -> node.endsWith(" Ready"));
        assertThat(new HostScan(hosts).findings(hosts.controlPlane(1)))
                .as("the scan can see a cluster")
                .isNotEmpty();
        var dead = List.of(hosts.controlPlane(1), hosts.controlPlane(2));
        dead.forEach(host -> hosts.lab("poweroff", host));

        var part = commands.client("start-reset", "-y", "--remove-binaries");

        assertThat(part.code()).as(part.output()).isEqualTo(DONE_IN_PART);
        assertThat(part.output())
                .contains(dead)
                .containsPattern("the host is (still )?unreachable")
                .doesNotContain("drain the node");
        assertClean(hosts, List.of(hosts.controlPlane(3), hosts.worker(1)));
        dead.forEach(host -> hosts.lab("start", host));
        commands.client("start-reset", "-y", "--remove-binaries").mustSucceed();
        assertThat(hosts.names())
                .flatMap(new HostScan(hosts)::findingsWithPackages)
                .isEmpty();
    }

    private static void assertClean(LabHosts hosts, List<String> all) {
        for (var host : all) {
            assertThat(new HostScan(hosts).findings(host)).as(host).isEmpty();
        }
    }
}
