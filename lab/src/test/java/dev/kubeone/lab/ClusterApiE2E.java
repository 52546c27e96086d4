package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests machines managed by the real Cluster API controllers, with a provider for the lab's emulated Hetzner Cloud. */
@OnLabHosts
@Tag(Tier.RELEASE)
class ClusterApiE2E {
    private static final String OLD = "1.33.4";
    private static final String NEW = "1.34.3";
    private static final Map<String, String> TOKEN = Map.of("HCLOUD_TOKEN", "lab-token");

    private static LabCluster cluster;

    @BeforeAll
    static void hosts() {
        cluster = new LabCluster(1, 0, Map.of());
        cluster.hosts().lab(TOKEN, "cloud", "up");
    }

    @AfterAll
    static void remove() {
        if (cluster != null) {
            cluster.hosts().tryLab("cloud", "down");
            cluster.close();
        }
    }

    @Test
    void theyJoinAreReplacedByAnUpgradeAndGoWithTheCluster() throws IOException {
        cluster.install(manifest(OLD, "")).mustSucceed();
        var early = cluster.startApply(manifest(OLD, pool(1)));
        try (early) {
            early.await(Duration.ofMinutes(3));
            assertThat(cluster.client("status", "capi").output())
                    .contains("the Cluster API MachineDeployment CRD is not installed");
        }

        cluster.hosts().lab(TOKEN, "cloud", "cluster-api", kubeconfig().toString());
        cluster.client("retry", "capi").mustSucceed();
        cluster.client("watch", "capi").mustSucceed();
        var before = machines();
        assertThat(before).hasSize(1);
        assertThat(cluster.client("drift", "capi").mustSucceed().output()).contains("othing to do");

        try (var client = cluster.startUpgrade(manifest(NEW, pool(2)))) {
            client.await(Duration.ofMinutes(12)).mustSucceed();
        }
        assertThat(machines()).hasSize(2).doesNotContainAnyElementsOf(before);
        assertThat(cluster.nodes()).hasSize(3).allMatch(node -> node.endsWith(" Ready"));

        try (var client = cluster.startReset(manifest(NEW, pool(2)))) {
            client.await(Duration.ofMinutes(6)).mustSucceed();
        }
        assertThat(cluster.hosts().lab("list")).doesNotContain("machine");
    }

    private static Path kubeconfig() {
        var file = cluster.folder().resolve("kubeconfig");
        cluster.client("kubeconfig", "capi", "-o", file.toString()).mustSucceed();
        return file;
    }

    /** Returns the names of the nodes that are backed by machines. */
    private static List<String> machines() {
        return cluster.nodes().stream()
                .map(line -> line.split(" ")[0])
                .filter(name -> name.startsWith("pool-a"))
                .toList();
    }

    private static Path manifest(String version, String pools) {
        var text = cluster.hosts().manifest("capi").replaceFirst("kubernetes: .*", "kubernetes: " + version);
        return cluster.write("capi", text + pools);
    }

    private static String pool(int replicas) {
        return """
                dynamicWorkers:
                  - name: pool-a
                    replicas: %d
                    clusterAPI:
                      clusterName: lab
                      bootstrapConfigRef: {kind: KubeadmConfigTemplate, name: workers}
                      infrastructureRef: {kind: LabMachineTemplate, name: workers}
                """.formatted(replicas);
    }
}
