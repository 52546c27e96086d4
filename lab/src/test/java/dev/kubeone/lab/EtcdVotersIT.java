package dev.kubeone.lab;

import static dev.kubeone.lab.LoopbackEtcd.NAMES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.health.Health;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Makes a real etcd lose its voters, as an upgrade of a young cluster from 3.5 to 3.6 does. It starts no lab hosts. */
@OnLabHosts
@Tag(Tier.NIGHTLY)
class EtcdVotersIT {

    @TempDir
    private Path folder;

    private LoopbackEtcd etcd;
    private int written;

    @AfterEach
    void stop() {
        etcd.close();
    }

    @Test
    void wrongVotersAreReportedBeforeAndAfterTheyTakeEffectAndARestoreRepairsThem() throws IOException {
        etcd = new LoopbackEtcd(binary("3.5.21"), folder);
        install(() -> write(3, 200_000));
        etcd.use(binary("3.6.5"));
        NAMES.forEach(this::restart);
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> etcd.process("cp-1").text().contains("\"to\":\"3.6\""));
        assertNoAlarm();

        // This restart only writes the snapshot.
        restart("cp-1");
        assertThat(etcd.process("cp-1").text())
                .contains("forcing snapshot")
                .doesNotContain("Validation on configuration change failed");
        assertReported();

        etcd.stop("cp-1");
        assertReported();

        etcd.stop("cp-2");
        etcd.stop("cp-3");
        etcd.start("cp-1");
        // One of three members acknowledges a write.
        write(1, 4);
        assertReported();

        restoreFromFirst();
        NAMES.forEach(this::restart);
        NAMES.forEach(this::restart);
        assertNoAlarm();
        assertThat(etcd.accepted("/v3/kv/range", "{\"key\":\"AA==\",\"range_end\":\"AA==\",\"count_only\":true}"))
                .contains("\"count\":\"" + written + "\"");
        etcd.kill("cp-2");
        etcd.kill("cp-3");
        etcd.await(status -> status.quorum() == EtcdStatus.Quorum.LOST);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.kubeone.lab.LoopbackEtcd#binaries")
    void joinsAndRemovalsRaiseNoAlarm(Path binary) throws IOException {
        etcd = new LoopbackEtcd(binary, folder);
        etcd.snapshotEvery(8);
        // Checks a snapshot from before each change, and one from after it.
        Runnable check = () -> {
            assertNoAlarm();
            write(10, 4);
            assertNoAlarm();
        };
        install(check);
        assertThat(etcd.data("cp-3").resolve("member/snap")).isDirectoryContaining("glob:**.snap");

        var third = new BigInteger(etcd.gateway().status().member("cp-3", "").id(), 16);
        etcd.accepted("/v3/cluster/member/remove", "{\"ID\":\"" + third + "\"}");
        check.run();
        etcd.kill("cp-3");
        Files.move(etcd.data("cp-3"), folder.resolve("removed"));
        etcd.join("cp-3", check);
        restart("cp-1");
        assertThat(etcd.gateway().status().health()).isEqualTo(Health.HEALTHY);

        var newest = etcd.data("cp-2").resolve("member/snap/ffffffffffffffff-ffffffffffffffff.snap");
        Files.writeString(newest, "damaged");
        // From 3.7 on, etcd takes the voters from its database.
        var usesFile = binary.toString().matches(".*/etcd-v3\\.[56]\\..*");
        assertThat(etcd.gateway().status().health()).isEqualTo(usesFile ? Health.UNKNOWN : Health.HEALTHY);
        assertThat(etcd.observe("cp-2").unknownVoters().isPresent()).isEqualTo(usesFile);
    }

    private void install(Runnable afterEachChange) {
        etcd.start("cp-1", List.of("cp-1"), "new");
        afterEachChange.run();
        etcd.join("cp-2", afterEachChange);
        etcd.join("cp-3", afterEachChange);
    }

    private void restart(String name) {
        etcd.stop(name);
        etcd.start(name);
        etcd.await(status ->
                status.members().stream().noneMatch(member -> member.role().isEmpty()));
    }

    private void write(int keys, int bytes) {
        for (var n = 0; n < keys; n++) {
            etcd.accepted(
                    "/v3/kv/put",
                    "{\"key\":\"a2V5%04d\",\"value\":\"%s\"}".formatted(written++, "eHh4".repeat(bytes / 3)));
        }
    }

    private void assertNoAlarm() {
        assertThat(etcd.gateway().status().wrongVoters()).isEmpty();
        assertThat(etcd.observe("cp-1").votersProblem()).isEmpty();
    }

    private void assertReported() {
        var status = etcd.gateway().status();
        assertThat(status.health()).isEqualTo(Health.UNHEALTHY);
        assertThat(status.wrongVoters()).containsExactly("cp-1");
        assertThat(etcd.observe("cp-1").wrongVoters())
                .contains("its raft snapshot has the wrong voters: cp-2 has no vote, cp-3 has no vote");
    }

    /** What a backup and a restore in place do with etcd. */
    private void restoreFromFirst() throws IOException {
        var snapshot = folder.resolve("snapshot.db").toString();
        var url = etcd.gateway().status().member("cp-1", "").clientUrls().get(0);
        Program.run(Map.of(), tool("etcdctl"), "--endpoints=" + url, "snapshot", "save", snapshot)
                .mustSucceed();
        etcd.stop("cp-1");
        for (var name : NAMES) {
            Files.move(etcd.data(name), folder.resolve("kept-" + name));
            Program.run(
                            Map.of(),
                            tool("etcdutl"),
                            "snapshot",
                            "restore",
                            snapshot,
                            "--name=" + name,
                            "--data-dir=" + etcd.data(name),
                            "--initial-advertise-peer-urls=" + etcd.peerUrl(name),
                            etcd.initialCluster(NAMES))
                    .mustSucceed();
        }
        etcd.start();
    }

    private static String tool(String name) throws IOException {
        try (var tools = Files.newDirectoryStream(binary("3.6.5").getParent().getParent(), "etcdctl-v3.6.*")) {
            return tools.iterator().next().resolve(name).toString();
        }
    }

    private static Path binary(String version) throws IOException {
        return LoopbackEtcd.binaries().stream()
                .filter(path -> path.getParent().endsWith("etcd-v" + version))
                .findFirst()
                .orElseThrow();
    }
}
