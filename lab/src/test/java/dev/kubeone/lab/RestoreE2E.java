package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Program.Ended;
import dev.kubeone.sealing.age.AgeKey;
import dev.kubeone.steps.etcd.SnapshotEtcd;
import dev.kubeone.steps.step.Need;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restores and recovers one cluster of three control planes and a worker, with and without killed workers. */
@OnLabHosts.HighlyAvailable
@Chained
@Tag(Tier.RECOVERY)
class RestoreE2E {

    private static final String STATUS = "/v3/maintenance/status";

    private static final int CONTROL_PLANES = 3;

    private static LabCluster cluster;
    private static LabHosts hosts;
    private static RestoredCluster data;
    private static Duration install;

    @BeforeAll
    static void hosts() {
        cluster = new LabCluster(CONTROL_PLANES, 1, Map.of());
        hosts = cluster.hosts();
    }

    @AfterAll
    static void remove() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void install() {
        cluster.once(() -> {
            var manifest = cluster.write("kept", hosts.manifest("kept") + RestoredCluster.ENCRYPTION);
            install = cluster.install(manifest).mustSucceed().took();
            data = new RestoredCluster(cluster, manifest);
            data.writeData();
            data.client("backup", "create").mustSucceed();
        });
    }

    private static String cp(int number) {
        return hosts.controlPlane(number);
    }

    private static List<String> processes() {
        return IntStream.rangeClosed(1, CONTROL_PLANES)
                .mapToObj(number -> hosts.onHost(cp(number), "pgrep -x 'etcd|kube-apiserver|kubelet'"))
                .toList();
    }

    private static void assertRefused(Ended ended, int code, String why) {
        assertThat(ended.output()).contains(why);
        assertThat(ended.code()).as(ended.output()).isEqualTo(code);
    }

    @Test
    @Order(1)
    void refusesBeforeAnythingStops() throws IOException {
        var before = processes();
        assertRefused(data.client("restore", "-y", "missing"), 2, "there is no backup named missing");
        assertRefused(data.client("etcd", "recover", "-y"), 21, "etcd has quorum");

        var file = cluster.folder().resolve("kept.tar.age");
        data.client("backup", "download", "latest", file.toString()).mustSucceed();
        var otherKey = LabCluster.write(
                cluster.folder().resolve("other.key"), AgeKey.generate().file());
        assertRefused(data.client("restore", "-y", "--file", file.toString(), "--key", otherKey.toString()), 15, "key");

        var renamed = cluster.write("other", hosts.manifest("other"));
        assertRefused(
                cluster.client("restore", "-y", "--file", file.toString(), "-m", renamed.toString()),
                21,
                "belongs to cluster kept");

        try (var files = Files.walk(cluster.folder().resolve("state"))) {
            var stored = files.filter(path -> path.toString().endsWith(".tar.age"))
                    .findAny()
                    .orElseThrow();
            var bytes = Files.readAllBytes(stored);
            bytes[bytes.length - 100] ^= 1;
            Files.write(stored, bytes);
            var ended = data.client("restore", "-y", "latest");
            Files.copy(file, stored, StandardCopyOption.REPLACE_EXISTING);
            assertRefused(ended, 21, "damaged");
        }
        assertThat(processes()).isEqualTo(before);
    }

    @Test
    @Order(2)
    void restoresInPlace() {
        data.diverge();
        var revision = revision();

        var ended = data.client("restore", "-y", "latest").mustSucceed();

        var ratio = (double) ended.took().toMillis() / install.toMillis();
        System.out.printf(
                "restore in place: %d s, install: %d s, ratio %.2f%n",
                ended.took().toSeconds(), install.toSeconds(), ratio);
        assertThat(ended.output()).contains("configmaps/default/after");
        data.assertRestored();
        assertThat(revision()).isGreaterThan(revision + 1_000_000_000);
        assertThat(data.client("backup", "list").mustSucceed().output().lines().filter(line -> line.contains("Z-")))
                .as("the backup of the state before the restore")
                .hasSize(2);
        hosts.onHost(cp(CONTROL_PLANES), "test -s /var/lib/etcd-kept/*/member/snap/db");
        assertThat(cluster.history("kept") + cluster.workerOutput())
                .doesNotContain(RestoredCluster.SECRET, "PRIVATE KEY");
    }

    private static void alarm(String action) {
        var body = "{\"action\":\"" + action + "\",\"memberID\":\"1\",\"alarm\":\"NOSPACE\"}";
        data.etcd(cp(1), "/v3/maintenance/alarm", body).mustSucceed();
    }

    private static long revision() {
        return Long.parseLong(data.kubectl(
                "get --raw /api/v1/namespaces?limit=1 | grep -oP -m 1 '\"resourceVersion\":\"\\K\\d+' | head -1"));
    }

    @Test
    @Order(3)
    void restoresABareSnapshotWithAnAlarmAndTheWorkerKilledAtEveryStep() {
        // The step of an upgrade, with an earlier version, so that the restore also updates kubeadm's objects.
        var snapshot = Need.of(new SnapshotEtcd(), "test")
                .inputs(new SnapshotEtcd.Inputs(5, "1.34.0"))
                .planned();
        alarm("ACTIVATE");
        try (var process = new InProcess("kept", cluster.folder().resolve("state"))) {
            process.run(process.manifest(hosts.manifest("kept")), snapshot.orElseThrow(), "upgrade", 0);
        }
        alarm("DEACTIVATE");
        data.diverge();
        var revision = revision();

        var killed = data.killingAtEveryStep("restore", "latest");

        assertThat(killed)
                .containsExactlyInAnyOrder(
                        "TakeBackup",
                        "PruneKeptData",
                        "UploadSnapshot",
                        "PrepareRestore",
                        "StopControlPlane",
                        "ReplaceEtcdData",
                        "StartControlPlane",
                        "RestartNodeAgents",
                        "UpdateRestoredObjects",
                        "SetNodeMetadata",
                        "RenewPodRange",
                        "RestoreAddons",
                        "ApplyComponent",
                        "CheckComponents",
                        "CheckPodNetwork",
                        "RecordCompletion");
        data.assertRestored();
        assertThat(revision()).isGreaterThan(revision);
        assertThat(hosts.journal(cp(1)).finishedAndStartedAgain()).isEmpty();
    }

    @Test
    @Order(4)
    void twoMembersThatReturnAfterARecoveryCannotFormACluster() {
        hosts.lab("poweroff", cp(2));
        hosts.lab("poweroff", cp(3));
        Awaitility.await("the loss of quorum")
                .atMost(Duration.ofSeconds(60))
                .until(() -> !data.etcd(cp(1), STATUS, "{}").output().contains("\"leader\""));

        data.client("etcd", "recover", "-y").mustSucceed();

        data.assertData(cp(1));
        data.kubectl("create configmap recovered");
        assertThat(hosts.onHost(cp(1), "cat /etc/kubernetes/manifests/etcd.yaml"))
                .doesNotContain("force-new-cluster");
        hosts.lab("start", cp(2));
        hosts.lab("start", cp(3));
        for (var host : List.of(cp(2), cp(3))) {
            Awaitility.await("etcd on " + host + " to exit")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> hosts.soon(
                            host, "grep -qs 'permanently removed' /var/log/pods/kube-system_etcd-*/etcd/*.log"));
        }
        Awaitility.await("no second cluster behind the load balancer")
                .during(Duration.ofSeconds(30))
                .atMost(Duration.ofSeconds(60))
                .failFast(() -> assertThat(data.etcd(cp(2), STATUS, "{}").output()
                                + data.etcd(cp(3), STATUS, "{}").output())
                        .doesNotContain("\"leader\""))
                .until(() -> !data.kubectl("get configmap recovered").isEmpty());

        data.client("apply", "-y").mustSucceed();
        assertThreeMembersWith("recovered");
    }

    @Test
    @Order(5)
    void recoversFromTheNewestStoppedMemberWithTheWorkerKilledAtEveryStep() {
        var stop = "systemctl stop kubelet; pkill -x etcd; while pgrep -x etcd; do sleep 0.2; done";
        hosts.onHost(cp(1), stop);
        Awaitility.await("a write that the first member misses")
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptionsInstanceOf(AssertionError.class)
                .until(() -> !data.kubectl(
                                cp(2),
                                "create configmap newest --dry-run=client -o yaml"
                                        + " | kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f -")
                        .isEmpty());
        hosts.lab("poweroff", cp(3));
        hosts.onHost(cp(2), stop);
        assertThat(data.client("etcd", "recover", "--dry-run").mustSucceed().output())
                .containsPattern(cp(2) + " \\(raft index \\d+, read from its files\\) becomes the only");

        var killed = data.killingAtEveryStep("etcd", "recover");

        assertThat(killed)
                .containsExactlyInAnyOrder(
                        "StopControlPlane",
                        "PruneKeptData",
                        "PrepareSurvivor",
                        "RetireMember",
                        "ReplaceEtcdData",
                        "StartControlPlane",
                        "RestartNodeAgents",
                        "RecordCompletion");
        hosts.lab("start", cp(3));
        data.client("apply", "-y").mustSucceed();
        assertThreeMembersWith("newest");
    }

    private static void assertThreeMembersWith(String configMap) {
        for (var number = 1; number <= 3; number++) {
            assertThat(data.etcd(cp(number), "/v3/cluster/member/list", "{}")
                            .mustSucceed()
                            .output())
                    .contains(cp(1), cp(2), cp(3));
        }
        data.assertData(cp(3));
        data.kubectl("get configmap " + configMap);
        data.assertNothingToDo();
    }
}
