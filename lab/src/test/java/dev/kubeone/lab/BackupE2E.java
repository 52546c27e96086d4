package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Backups of a real cluster. The last test fills etcd to its quota and ends its quorum. */
@OnLabHosts
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Chained
@Tag(Tier.RELEASE)
class BackupE2E {

    private static final String PLANTED = "planted-in-a-config-map";
    private static final long MIB = 1024 * 1024;

    private final int metricsPort = DevServer.freePort();
    private LabCluster cluster;
    private String manifest;

    @BeforeAll
    void aClusterHasData() {
        cluster = new LabCluster(1, 0, Map.of("KUBEONE_MONITORING", "127.0.0.1:" + metricsPort));
        var file = cluster.write(
                "kept", cluster.hosts().manifest("kept") + "features:\n  encryptionProviders: {enable: true}\n");
        manifest = file.toString();
        cluster.install(file).mustSucceed();
        onHost("kubectl --kubeconfig /etc/kubernetes/admin.conf create configmap kept --from-literal a=" + PLANTED);
    }

    @AfterAll
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void aBackupIsVerifiedAndOpensWithAgeAndTar() throws IOException {
        assertThat(run("backup", "create", "--verify")).contains("as the cluster does");
        assertThat(onHost("ls /var/lib/kubeone/scratch-etcd /var/lib/kubeone/snapshots; ctr -n k8s.io c ls -q"))
                .doesNotContain("kubeone-verify", "backup-");
        assertThat(run("status")).containsPattern("the last verified one is .* old");

        run("backup", "download", "latest", path("kept.age"));
        shell("mkdir opened; age -d -i person/config/kubeone/backup.key kept.age | tar -x -C opened");
        var record =
                new ObjectMapper().readTree(Path.of(path("opened/backup.json")).toFile());
        for (var file : List.of(
                "/etc/kubernetes/pki/etcd/ca.key",
                "/etc/kubernetes/pki/sa.key",
                record.at("/encryptionConfig").asText())) {
            assertThat(Files.readString(Path.of(path("opened/files" + file))).strip())
                    .isEqualTo(onHost("cat " + file).strip());
        }
        shell("grep -q " + PLANTED + " opened/snapshot.db");
        cluster.client("validate", "-m", path("opened/kubeone.yaml")).mustSucceed();
        assertThat(record.at("/etcdVersion").asText()).startsWith("3.");
        assertThat(cluster.stateFiles() + cluster.workerOutput()).doesNotContain(PLANTED, "PRIVATE KEY");
    }

    @Test
    @Order(2)
    void aScheduleTakesVerifiedBackupsAndKeepsTheNewest() throws IOException {
        run("backup", "schedule", "create", "--every", "30s", "--keep", "2");
        var first = await(() -> backups(true), found -> !found.isEmpty()).get(0).at("/name");
        await(
                () -> backups(true),
                found -> found.stream().noneMatch(backup -> backup.at("/name").equals(first)));
        run("backup", "schedule", "delete");
        var kept = await(() -> backups(true), found -> found.size() == 2);

        assertThat(kept).allMatch(backup -> backup.at("/verifiedAtMs").asLong() > 0);
        assertThat(backups(false)).hasSize(1);
        await(this::metrics, text -> text.contains("kubeone_backup_verified_timestamp_seconds{cluster=\"kept\""));
    }

    @Test
    @Order(3)
    void aDamagedBackupIsNoLongerVerifiedAndAnImportRepairsIt() throws IOException {
        var name = backups(false).get(0).at("/name").asText();
        try (var file = new RandomAccessFile(path("state/snapshots/_backups/kept/" + name + ".tar.age"), "rw")) {
            file.seek(file.length() / 2);
            file.writeLong(0);
        }

        var refused = cluster.client("backup", "verify", name, "-m", manifest);
        assertThat(refused.output()).contains("is corrupt");
        assertThat(refused.code()).isEqualTo(21);
        assertThat(backups(false).get(0).at("/verifiedAtMs").asLong()).isZero();
        assertThat(onHost("ls /var/lib/kubeone/scratch-etcd")).isBlank();

        cluster.client("backup", "import", path("kept.age")).mustSucceed();
        run("backup", "verify", name);
        run("backup", "delete", name, "-y");
        assertThat(backups(false)).isEmpty();
    }

    @Test
    @Order(4)
    void aWorkerWithANewKeyAndAnEmptyStoreImportsTheArchiveWhileTheApiIsDown() {
        cluster.killWorker();
        shell("rm -r state/snapshots state/worker-key*");
        cluster.startWorker();
        onHost("pkill -STOP -x kube-apiserver");
        try {
            cluster.client("backup", "import", path("kept.age")).mustSucceed();
            run("backup", "verify");
            assertThat(run("backup", "create")).doesNotContain("backup key");
            run("etcd", "snapshot", path("etcd.db"));
        } finally {
            onHost("pkill -CONT -x kube-apiserver || true");
        }

        // etcd appends the SHA-256 of the database to a snapshot.
        shell("grep -q " + PLANTED
                + " etcd.db && [ $(stat -c %a etcd.db) = 600 ] && [ $(head -c -32 etcd.db | sha256sum"
                + " | cut -c -64) = $(tail -c 32 etcd.db | od -An -v -tx1 | tr -d ' \\n') ]");
    }

    @Test
    @Order(5)
    void aFullDatabaseOfTwoGibibytesPassesThroughAWorkerOfLessThanOne() throws IOException {
        onHost("""
                pki=/etc/kubernetes/pki/etcd
                head -c 1400000 /dev/urandom >/tmp/value
                base64 -w 0 /tmp/value >/tmp/value.txt
                for ((n = 0; n < 2000; n++)); do
                  answer=$({ printf '{"key":"%s","value":"' "$(printf /filler/%d $n | base64)"; cat /tmp/value.txt; echo '"}'; } |
                    curl -sS --cacert $pki/ca.crt --cert $pki/healthcheck-client.crt --key $pki/healthcheck-client.key \
                      --data-binary @- https://127.0.0.1:2379/v3/kv/put)
                  if [[ $answer == *"space exceeded"* ]]; then exit 0; fi
                done
                exit 1
                """);

        // Adding a member that never starts ends the quorum.
        onHost("""
                pki=/etc/kubernetes/pki/etcd
                curl -fsS --cacert $pki/ca.crt --cert $pki/healthcheck-client.crt --key $pki/healthcheck-client.key \
                  -d '{"peerURLs":["https://127.0.0.1:2390"]}' https://127.0.0.1:2379/v3/cluster/member/add
                """);

        timed("create", "backup", "create", "-m", manifest);
        timed("verify", "backup", "verify", "-m", manifest);
        timed("download", "backup", "download", "latest", path("large.age"), "-m", manifest);
        timed("import", "backup", "import", path("large.age"));

        var bytes = backups(false).get(0).at("/bytes").asLong();
        var peak = cluster.workerPeakBytes();
        var server = Files.size(Path.of(path("temporal.db")));
        System.out.println("snapshot " + bytes / MIB + " MiB, worker's peak RSS " + peak / MIB
                + " MiB, Temporal's database " + server / MIB + " MiB");
        assertThat(bytes).isGreaterThan(2000 * MIB);
        assertThat(peak).isLessThan(1024 * MIB);
        assertThat(server).as("no history contains the file").isLessThan(100 * MIB);
        shell("rm -r large.age state/snapshots");
    }

    private void timed(String what, String... arguments) {
        System.out.println(
                what + ": " + cluster.client(arguments).mustSucceed().took().toSeconds() + " s");
    }

    private List<JsonNode> backups(boolean scheduled) throws IOException {
        var listed = new ObjectMapper().readTree(run("backup", "list", "-o", "json"));
        return StreamSupport.stream(listed.at("/backups").spliterator(), false)
                .filter(backup -> backup.at("/scheduled").asBoolean() == scheduled)
                .filter(backup -> !backup.at("/automatic").asBoolean())
                .toList();
    }

    private String metrics() throws IOException {
        try (var page = URI.create("http://127.0.0.1:" + metricsPort + "/metrics")
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static <T> T await(Callable<T> probe, Predicate<T> done) {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(6))
                .pollInterval(Duration.ofSeconds(10))
                .until(probe, done);
    }

    private String run(String... arguments) {
        var all = Stream.concat(Stream.of(arguments), Stream.of("-m", manifest));
        return cluster.client(all.toArray(String[]::new)).mustSucceed().output();
    }

    private void shell(String line) {
        Program.run(Map.of(), "env", "-C", path(""), "bash", "-eo", "pipefail", "-c", line)
                .mustSucceed();
    }

    private String onHost(String line) {
        return cluster.hosts().onHost(cluster.hosts().controlPlane(1), line);
    }

    private String path(String name) {
        return cluster.folder().resolve(name).toString();
    }
}
