package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests dynamic workers with the real machine-controller and operating-system-manager. The provider is the lab's
 * emulated Hetzner Cloud, whose servers are lab hosts.
 */
@OnLabHosts
@Chained
@Tag(Tier.RELEASE)
class MachinesE2E {
    private static final String OLD = "1.33.4";
    private static final String NEW = "1.34.3";
    private static final String TOKEN = "mark3r-of-a-hetzner-token";
    private static final Path CACHE = Path.of(System.getenv().getOrDefault("LAB_CACHE", "/var/cache/kubeone-lab"));

    private static LabCluster cluster;
    /** Empty for the load balancer. */
    private static String endpoint = "";

    @BeforeAll
    static void hosts() {
        cluster = new LabCluster(1, 0, Map.of("HCLOUD_TOKEN", TOKEN));
        var nameServer = cluster.hosts()
                .lab(Map.of("HCLOUD_TOKEN", TOKEN), "cloud", "up")
                .replaceAll("(?s).*name server ([^,]+),.*", "$1");
        cluster.hosts().onHost(cluster.hosts().controlPlane(1), "echo nameserver " + nameServer + " >/etc/resolv.conf");
    }

    @AfterAll
    static void remove() {
        if (cluster != null) {
            cluster.hosts().tryLab("cloud", "down");
            cluster.close();
        }
    }

    @BeforeEach
    void install() {
        cluster.once(() -> cluster.install(manifest(OLD, 1, "")).mustSucceed());
    }

    @Test
    @Order(1)
    void machinesOfTheManifestBecomeNodes() {
        assertThat(machines()).hasSize(2);
        assertThat(cluster.nodes()).hasSize(3).allMatch(node -> node.endsWith(" Ready"));
        assertThat(cluster.client("plan", "-m", manifest(OLD, 1, "").toString()).output())
                .contains("othing to do");

        assertThat(cluster.stateFiles()).doesNotContain(TOKEN);
    }

    @Test
    @Order(2)
    void aNewEndpointReplacesThem() {
        var before = machines();
        endpoint = cluster.hosts()
                .onHost(cluster.hosts().controlPlane(1), "ip -o -4 address show dev eth0 | awk -F'[ /]+' '{print $4}'")
                .strip();

        try (var client = cluster.startApply(manifest(OLD, 1, ""))) {
            client.await(Duration.ofMinutes(15)).mustSucceed();
        }

        assertReplaced(before);
        assertThat(onMachines("grep server: /var/lib/kubelet/kubeconfig"))
                .allMatch(server -> server.contains("https://" + endpoint + ":6443"));
    }

    @Test
    @Order(3)
    void aRotationOfTheCaReplacesThem() {
        var before = machines();
        var manifest = manifest(OLD, 1, "").toString();

        try (var client = cluster.startClient(
                List.of("rotate", "ca", "--to", "drop", "--restart-workloads", "-y", "-m", manifest))) {
            client.await(Duration.ofMinutes(30)).mustSucceed();
        }

        assertReplaced(before);
        var ca = "cat /etc/kubernetes/pki/ca.crt";
        assertThat(onMachines(ca))
                .containsOnly(cluster.hosts()
                        .onHost(cluster.hosts().controlPlane(1), ca)
                        .strip());
    }

    /** The control plane is upgraded first, then each MachineDeployment. One of them is also scaled to two machines. */
    @Test
    @Order(4)
    void anUpgradeReplacesThem() {
        var before = machines();

        try (var client = cluster.startUpgrade(manifest(NEW, 2, ""))) {
            client.await(Duration.ofMinutes(15)).mustSucceed();
        }

        assertThat(machines()).hasSize(3).doesNotContainAnyElementsOf(before);
        assertThat(cluster.nodes()).hasSize(4).allMatch(node -> node.endsWith(" Ready"));
        assertThat(kubectl("get nodes -o jsonpath='{.items[*].status.nodeInfo.kubeletVersion}'")
                        .split(" "))
                .containsOnly("v" + NEW);
        assertThat(cluster.client("machines", "list", "machines").mustSucceed().output())
                .contains("pool-a-", "pool-b-");
    }

    @Test
    @Order(5)
    void reportsTheProvidersError() {
        try (var client = cluster.startApply(manifest(NEW, 3, "quota"))) {
            Awaitility.await("the provider's error message")
                    .atMost(Duration.ofMinutes(3))
                    .until(() -> cluster.client("status", "machines").output().contains("server limit exceeded"));
            cluster.client("cancel", "machines", "--reason", "tested").mustSucceed();
            assertThat(client.await(Duration.ofMinutes(2)).code()).isNotZero();
        }
    }

    @Test
    @Order(6)
    void aResetDeletesMachines() {
        try (var client = cluster.startReset(manifest(NEW, 2, ""))) {
            client.await(Duration.ofMinutes(6)).mustSucceed();
        }
        assertThat(cluster.hosts().lab("list")).doesNotContain("machine");
        assertThat(cluster.history("machines") + cluster.workerOutput()).doesNotContain(TOKEN);
    }

    /** @param fault the fault to inject into new machines of the first MachineDeployment; see hetzner.py */
    private static Path manifest(String version, int replicas, String fault) {
        var text = cluster.hosts()
                        .manifest("machines")
                        .replaceFirst("kubernetes: .*", "kubernetes: " + version)
                        .replace("  none: {}\n", """
                  hetzner: {networkID: lab}
                  disableBundledCSIDrivers: true
                """)
                + """
                certificateAuthority: {file: %s}
                addons: {path: %s, addons: [{name: profile, disableTemplating: true}]}
                dynamicWorkers:
                """.formatted(CACHE.resolve("tls/ca.crt"), Checkout.ROOT.resolve("lab/cloud/addons"));
        if (!endpoint.isEmpty()) {
            text = text.replaceFirst("apiEndpoint:\n  host: .*", "apiEndpoint:\n  host: " + endpoint);
        }
        return cluster.write("machines", text + pool("pool-a", replicas, fault) + pool("pool-b", 1, ""));
    }

    private static String pool(String name, int replicas, String fault) {
        return """
                  - name: %s
                    replicas: %d
                    providerSpec:
                      annotations: {k8c.io/operating-system-profile: osp-lab}
                      operatingSystem: ubuntu
                      operatingSystemSpec: {distUpgradeOnBoot: false}
                      cloudProviderSpec: {serverType: cx22, location: fsn1, labels: {lab-fault: "%s"}}
                """.formatted(name, replicas, fault);
    }

    private static void assertReplaced(List<String> before) {
        assertThat(machines()).hasSameSizeAs(before).doesNotContainAnyElementsOf(before);
        assertThat(cluster.nodes()).hasSize(before.size() + 1).allMatch(node -> node.endsWith(" Ready"));
        assertThat(cluster.client("plan", "-m", manifest(OLD, 1, "").toString()).output())
                .contains("othing to do");
    }

    private static List<String> onMachines(String command) {
        var outputs = cluster.hosts()
                .lab("list")
                .lines()
                .filter(line -> line.contains("machine"))
                .map(line ->
                        cluster.hosts().onHost(line.split("\\s+")[0], command).strip())
                .toList();
        assertThat(outputs).hasSameSizeAs(machines());
        return outputs;
    }

    private static List<String> machines() {
        return kubectl("-n kube-system get machines -o name").lines().toList();
    }

    private static String kubectl(String arguments) {
        return cluster.hosts()
                .onHost(
                        cluster.hosts().controlPlane(1),
                        "kubectl --kubeconfig /etc/kubernetes/admin.conf " + arguments);
    }
}
