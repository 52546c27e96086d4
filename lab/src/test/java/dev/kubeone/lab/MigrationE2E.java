package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Continues with a cluster that the previous release has installed and upgraded, and with its bundle, open run, schedules, backup and snapshot.
 * The cluster is behind an air gap and has kubelet settings, and its API servers need a file of the user.
 */
@OnLabHosts.HighlyAvailable
@Isolated("it measures availability")
@Tag(Tier.RELEASE)
class MigrationE2E {
    private static final String PREVIOUS_RELEASE = "75c26e06";

    private static final String INSTALLED = "1.33.4";
    private static final String UPGRADED = "1.34.3";
    private static final String NEXT = "1.35.4";
    private static final int DIFFERS = 10;
    private static final int DRIFT = 25;
    private static final String DNS_CACHE_READY = "-n kube-system rollout status daemonset/node-local-dns --timeout=2m";
    private static final String FILE = "/etc/kubernetes/pki/users/authentication.yaml";
    private static final String SETTINGS = """
            controlPlaneComponents: {apiServer: {flags: {authentication-config: %s}}}
            kubeletConfig:
              kubeReserved: {cpu: 50m}
              extraConfig: {serializeImagePulls: false, maxOpenFiles: 500000}
            packageSources:
              bundle: {file: older.bundle, systems: [debian-bookworm]}
            """.formatted(FILE);
    private static final String HOST_SETTINGS = "kubelet: {maxPods: 120}";
    private static final String KUBELET_STARTS = "journalctl -o cat _PID=1 UNIT=kubelet.service | grep -c ^Started";
    private static final String OTHER_PROCESSES = "pgrep -x 'containerd|etcd|kube-apiserver|kube-proxy'";

    @Test
    void itIsMigratedRecoveredRestoredAndUpgraded() {
        var released = Checkout.released(PREVIOUS_RELEASE);
        try (var lab = new LabCluster(new LabHosts(3, 1), Map.of(), released)) {
            var cluster = install(lab, released.resolve("kubeone-client"));
            var data = new RestoredCluster(lab, cluster.manifest());
            data.writeData();
            cluster.version(UPGRADED);
            cluster.repair("upgraded by the previous release");
            var snapshot = latest(data);
            data.client("backup", "create").mustSucceed();
            var backup = latest(data);
            assertThat(snapshot).isNotEqualTo(backup);

            data.client("schedule", "create", "--every", "300d", "--fix", "labels,addons")
                    .mustSucceed();
            data.client("backup", "schedule", "create", "--every", "300d").mustSucceed();

            upgradeProductDuringRun(lab, cluster);
            // Clears the record, because the previous release's upgrade probes with an image that the hosts lack.
            lab.openAirGap();
            migrate(lab, cluster);
            recover(lab, cluster);

            cluster.version(NEXT);
            // The previous release cannot import this image, which has a 32-bit variant.
            cluster.change("packageSources: {bundle: {images: ['docker.io/library/busybox:1.35']}}");
            LabBundle.create(cluster, "--from", UPGRADED);
            cluster.version(UPGRADED);
            System.out.println(cluster.repair("components updated"));
            fireSchedules(lab, cluster);
            // After a restore, kubelets try to pull the images of the restored pods until those are replaced.
            assertThat(lab.attemptsAcrossAirGap()).isEmpty();

            // An API server reads the data of only one earlier release.
            restore(cluster, data, snapshot, UPGRADED);
            cluster.version(NEXT);
            assertThat(cluster.repair("upgraded")).contains("upgrade to Kubernetes " + NEXT);
            restore(cluster, data, backup, NEXT);
        }
    }

    private static String latest(RestoredCluster data) {
        return Yaml.read(data.client("backup", "list", "-o", "json")
                        .mustSucceed()
                        .output())
                .findValue("name")
                .asText();
    }

    private static ChangingCluster install(LabCluster lab, Path client) {
        var hosts = lab.hosts();
        var cluster = new ChangingCluster(lab, "older", hosts.manifest("older"), "");
        cluster.use(hosts.manifest("older"));
        cluster.change(SETTINGS);
        cluster.changeHosts(HOST_SETTINGS);
        cluster.version(UPGRADED);
        LabBundle.create(client, cluster, "--from", INSTALLED);
        lab.openAirGap();

        cluster.version(INSTALLED);
        cluster.controlPlanes.forEach(host -> hosts.onHost(
                host,
                "printf 'apiVersion: apiserver.config.k8s.io/v1beta1\\nkind: AuthenticationConfiguration\\n# %s\\n' $(hostname) | install -D /dev/stdin "
                        + FILE));
        cluster.apply().mustSucceed();
        cluster.writeData();
        return cluster;
    }

    /** The previous release's client waits for its run, which this build's worker finishes. */
    private static void upgradeProductDuringRun(LabCluster lab, ChangingCluster cluster) {
        cluster.change("controlPlaneComponents: {apiServer: {flags: {event-ttl: 2h}}}");
        var starts = new StepStarts(lab);
        try (var client = lab.startApply(cluster.manifest())) {
            UpgradedCluster.await(
                    client, "the first API server", () -> starts.next().contains("ConfigureApiServer"));
            lab.killWorker();
            lab.upgradeProduct();
            assertThat(client.await(Duration.ofMinutes(10)).mustExit(DIFFERS).output())
                    .contains("the cluster still differs from the manifest");
        }
        cluster.controlPlanes.forEach(host ->
                assertThat(lab.hosts().onHost(host, "pgrep -ax kube-apiserver")).contains("--event-ttl=2h"));
    }

    /** The first apply writes the record, and restarts no process of a host or of the control plane. */
    private static void migrate(LabCluster lab, ChangingCluster cluster) {
        var hosts = lab.hosts();

        var starts = onEach(hosts, KUBELET_STARTS);
        var processes = onEach(hosts, OTHER_PROCESSES);

        try (var probe = new ApiProbe(hosts, 10)) {
            applyWithOldBundle(lab, cluster);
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
        cluster.controlPlanes.forEach(
                host -> assertThat(hosts.onHost(host, "pgrep -ax etcd")).contains("--initial-cluster-state=existing"));
    }

    /** Only the update of the DNS cache remains, whose image the previous release's bundle lacks. */
    private static void applyWithOldBundle(LabCluster lab, ChangingCluster cluster) {
        System.out.println(cluster.apply().mustExit(DRIFT).output());
        cluster.assertMembers();
        cluster.kubectl(DNS_CACHE_READY);
        var output = lab.client("plan", "-o", "json", "-m", cluster.manifest().toString())
                .mustExit(DRIFT)
                .output();
        // Progress is on standard error, which the output includes.
        var plan = Yaml.read(output.substring(output.indexOf('{'), output.lastIndexOf('}') + 1));
        assertThat(plan.required("stages")).isEmpty();
        assertThat(plan.required("findings"))
                .singleElement()
                .asString()
                .contains("nodelocaldns is not updated", "bundle create");
    }

    /** The backup has the previous release's components, which the next apply updates unless the restore had to. */
    private static void restore(ChangingCluster cluster, RestoredCluster data, String name, String version) {
        data.diverge();
        System.out.println(data.client("restore", "-y", name).mustSucceed().output());
        data.assertUndone();
        cluster.kubectl(DNS_CACHE_READY);
        assertThat(cluster.kubectl("version")).contains("Server Version: v" + version);
        assertKubelets(cluster);
        System.out.println(cluster.repair("after the restore"));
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
        cluster.changeHosts(HOST_SETTINGS);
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
        applyWithOldBundle(lab, cluster);

        assertThat(hosts.onHost(hosts.controlPlane(2), "cat " + FILE)).contains(hosts.controlPlane(2));
        assertThat(hosts.onHost(hosts.controlPlane(3), "cat " + FILE)).contains(hosts.controlPlane(1));
    }
}
