package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Continues with a cluster, its schedules, a backup and an unencrypted snapshot of the previous release. The cluster has kubelet settings, and its API servers need a file of the user. */
@OnLabHosts.HighlyAvailable
@Isolated("it measures availability")
@Tag(Tier.RELEASE)
class MigrationE2E {
    private static final String PREVIOUS_RELEASE = "75c26e06";

    private static final String KUBERNETES = "1.33.4";
    private static final String NEXT_KUBERNETES = "1.34.3";
    private static final String FILE = "/etc/kubernetes/pki/users/authentication.yaml";
    private static final String SETTINGS = """
            controlPlaneComponents: {apiServer: {flags: {authentication-config: %s}}}
            kubeletConfig:
              kubeReserved: {cpu: 50m}
              extraConfig: {serializeImagePulls: false, maxOpenFiles: 500000}
            """.formatted(FILE);
    private static final String KUBELET_STARTS = "journalctl -o cat _PID=1 UNIT=kubelet.service | grep -c ^Started";
    private static final String OTHER_PROCESSES = "pgrep -x 'containerd|etcd|kube-apiserver|kube-proxy'";

    @Test
    void itIsMigratedUpgradedRestoredAndRecovered() {
        var released = Checkout.released(PREVIOUS_RELEASE);
        try (var lab = new LabCluster(new LabHosts(3, 1), Map.of(), released)) {
            var cluster = install(lab);
            var data = new RestoredCluster(lab, cluster.manifest());
            data.writeData();
            // The worker stores an imported snapshot in the same way as that of an upgrade.
            var file = lab.folder().resolve("etcd.db").toString();
            data.client("etcd", "snapshot", file).mustSucceed();
            data.client("restore", "--dry-run", "--file", file).mustSucceed();
            var snapshot = latest(data);
            data.client("backup", "create").mustSucceed();
            var backup = latest(data);
            assertThat(snapshot).startsWith("imported-").isNotEqualTo(backup);

            data.client("schedule", "create", "--every", "300d", "--fix", "labels,addons")
                    .mustSucceed();
            data.client("backup", "schedule", "create", "--every", "300d").mustSucceed();

            lab.upgradeProduct();
            migrate(lab, cluster);
            fireSchedules(lab, cluster);

            cluster.version(NEXT_KUBERNETES);
            assertThat(cluster.repair("upgraded")).contains("upgrade to Kubernetes " + NEXT_KUBERNETES);
            assertKubelets(cluster);

            for (var name : List.of(snapshot, backup)) {
                data.diverge();
                data.client("restore", "-y", name).mustSucceed();
                data.assertRestored();
                assertThat(cluster.kubectl("version")).contains("Server Version: v" + NEXT_KUBERNETES);
                assertKubelets(cluster);
            }

            recover(lab, cluster);
        }
    }

    private static String latest(RestoredCluster data) {
        return Yaml.read(data.client("backup", "list", "-o", "json")
                        .mustSucceed()
                        .output())
                .findValue("name")
                .asText();
    }

    private static ChangingCluster install(LabCluster lab) {
        var hosts = lab.hosts();
        var cluster = new ChangingCluster(lab, "older", hosts.manifest("older"), "");
        cluster.use(hosts.manifest("older"));
        cluster.version(KUBERNETES);
        cluster.change(SETTINGS);
        cluster.changeHosts("kubelet: {maxPods: 120}");
        cluster.controlPlanes.forEach(host -> hosts.onHost(
                host,
                "printf 'apiVersion: apiserver.config.k8s.io/v1beta1\\nkind: AuthenticationConfiguration\\n# %s\\n' $(hostname) | install -D /dev/stdin "
                        + FILE));
        cluster.apply().mustSucceed();
        cluster.writeData();
        return cluster;
    }

    /** The first apply writes the record, and restarts nothing. */
    private static void migrate(LabCluster lab, ChangingCluster cluster) {
        var hosts = lab.hosts();

        var starts = onEach(hosts, KUBELET_STARTS);
        var processes = onEach(hosts, OTHER_PROCESSES);

        try (var probe = new ApiProbe(hosts, 10)) {
            System.out.println(cluster.repair("migrated"));
            System.out.println("migration: " + probe.summary());
            assertThat(probe.failed())
                    .as("load balancer log:%n%s", hosts.balancerLog())
                    .isEmpty();
        }

        assertThat(onEach(hosts, KUBELET_STARTS)).isEqualTo(starts);
        assertThat(Set.copyOf(onEach(hosts, "cat /var/lib/kubeone/cluster-id")))
                .singleElement()
                .asString()
                .hasSize(16);
        assertThat(onEach(hosts, OTHER_PROCESSES)).isEqualTo(processes);
        assertKubelets(cluster);
        lab.client("drift", "-m", cluster.manifest().toString()).mustSucceed();
        cluster.controlPlanes.forEach(
                host -> assertThat(hosts.onHost(host, "pgrep -ax etcd")).contains("--initial-cluster-state=existing"));
    }

    /** The scheduled backup has the cluster's ID, and the key that the previous release has generated. */
    private static void fireSchedules(LabCluster lab, ChangingCluster cluster) {
        var name = cluster.name();
        lab.client("schedule", "trigger", name).mustSucceed();
        lab.client("backup", "schedule", "trigger", name).mustSucceed();
        SimulatedSite.patiently("both firings").untilAsserted(() -> {
            assertThat(lab.client("schedule", "describe", name, "-o", "json")
                            .json()
                            .at("/lastFiring/outcome")
                            .asText())
                    .isEqualTo("NOTHING_TO_DO");
            assertThat(lab.client("backup", "schedule", "describe", name, "-o", "json")
                            .json()
                            .path("lastOutcome")
                            .asText())
                    .isEqualTo("DONE");
        });
        var backups = lab.client("backup", "list", name, "-o", "json").json().path("backups");
        var record = Yaml.read(lab.hosts().onHost(lab.hosts().controlPlane(1), "cat /var/lib/kubeone/cluster.json"));
        assertThat(backups.at("/0/clusterId")).isEqualTo(record.required("id"));
        assertThat(backups.at("/0/recipients"))
                .isNotEmpty()
                .isEqualTo(backups.at("/1/recipients"))
                .isEqualTo(record.path("recipients"));
    }

    private static List<String> onEach(LabHosts hosts, String line) {
        return hosts.names().stream()
                .map(host -> hosts.onHost(host, line).strip())
                .toList();
    }

    private static void assertKubelets(ChangingCluster cluster) {
        assertThat(cluster.all()).allSatisfy(node -> {
            var kubelet = kubelet(cluster, node);
            assertThat(Stream.of("/maxPods", "/kubeReserved/cpu", "/serializeImagePulls", "/maxOpenFiles")
                            .map(field -> kubelet.at(field).asText()))
                    .containsExactly("120", "50m", "false", "500000");
        });
    }

    private static JsonNode kubelet(ChangingCluster cluster, String node) {
        return Yaml.read(cluster.kubectl("get --raw /api/v1/nodes/" + node + "/proxy/configz"))
                .path("kubeletconfig");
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
