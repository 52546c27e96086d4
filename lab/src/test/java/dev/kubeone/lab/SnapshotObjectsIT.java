package dev.kubeone.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.steps.etcd.data.ExpectedData;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.snapshots.SnapshotObjects;
import dev.kubeone.steps.step.InputCodec;
import dev.kubeone.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares what a restore reads from a snapshot, and expects of a member, with each etcd version of the lab's mirror. */
@OnLabHosts
@Tag(Tier.NIGHTLY)
class SnapshotObjectsIT {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.kubeone.lab.LoopbackEtcd#binaries")
    void readsTheCurrentKeysAndNothingFromFreedPages(Path binary, @TempDir Path folder) throws IOException {
        try (var etcd = new LoopbackEtcd(binary, folder)) {
            etcd.start();
            var expected = new TreeMap<String, String>();
            var random = new Random(1);
            for (var n = 0; n <= 900; n++) {
                var key = "secrets/shop/" + random.nextInt(150);
                var request = JSON.createObjectNode().put("key", ("/registry/" + key).getBytes(UTF_8));
                if (n % 4 == 3) {
                    etcd.post("/v3/kv/deleterange", request.toString());
                    expected.remove(key);
                } else {
                    var value =
                            "k8s:enc:aescbc:v1:key" + n + ":" + "x".repeat(random.nextInt(n % 20 == 1 ? 60_000 : 500));
                    assertThat(etcd.post(
                                    "/v3/kv/put",
                                    request.put("value", value.getBytes(UTF_8)).toString()))
                            .contains("revision");
                    expected.put(key, "aescbc:key" + n);
                }
                if (n % 300 == 250) {
                    assertThat(etcd.post("/v3/kv/compaction", "{\"physical\":true,\"revision\":" + n * 2 / 3 + "}"))
                            .contains("header");
                }
                if (n % 100 == 0) {
                    var objects = read(snapshot(etcd)).orElseThrow();
                    assertThat(objects.grants()).containsExactlyElementsOf(expected.keySet());
                    assertThat(objects.encryptionKeys()).containsExactlyInAnyOrderElementsOf(expected.values());
                }
            }
            assertThat(read(Arrays.copyOf(snapshot(etcd), 50_000))).isEmpty();
            assertThat(read(new byte[50_000])).isEmpty();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.kubeone.lab.LoopbackEtcd#binaries")
    void aMemberWithAnotherClusterIdOrALowerRevisionIsStopped(Path binary, @TempDir Path folder) throws IOException {
        try (var etcd = new LoopbackEtcd(binary, folder)) {
            etcd.start();
            var peers = JSON.readTree(etcd.post("/v3/cluster/member/list", "{}")).findValues("peerURLs").stream()
                    .map(urls -> urls.get(0).asText())
                    .toList();

            assertThat(check(etcd, ExpectedData.restored("etcd-cluster", peers, 1)))
                    .isEqualTo(new CommandResult(0, "", ""));
            assertThat(check(etcd, new ExpectedData(Optional.empty(), Optional.empty()))
                            .succeeded())
                    .isTrue();
            assertThat(check(etcd, ExpectedData.restored("another", peers, 1)).stderr())
                    .contains("stopping", "etcd started with cluster ID");
            assertThat(check(etcd, ExpectedData.restored("etcd-cluster", peers, 2))
                            .stderr())
                    .contains("stopping", "at revision 1 instead of at least 2");
        }
    }

    /** Unlike in a snapshot, either meta page of a member's file can be the current one. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.kubeone.lab.LoopbackEtcd#binaries")
    void readsTheLastTransactionFromTheFileOfARunningMember(Path binary, @TempDir Path folder) throws IOException {
        try (var etcd = new LoopbackEtcd(binary, folder)) {
            etcd.start();
            var copy = folder.resolve("copy");
            var script = Script.file("etcd/storage/copy-database.sh")
                            .with("access/api-server-files.sh")
                            .text() + "\ncopy_database " + copy;
            var session = etcd.session(HostAddresses.of(etcd.controlPlanes().get(0)));
            for (var n = 0; n < 4; n++) {
                var key = "secrets/shop/" + n;
                etcd.post(
                        "/v3/kv/put",
                        JSON.createObjectNode()
                                .put("key", ("/registry/" + key).getBytes(UTF_8))
                                .toString());

                Awaitility.await("etcd to commit " + key).untilAsserted(() -> {
                    assertThat(session.run(new Command("copy", script, Map.of(), Duration.ofMinutes(2))))
                            .isEqualTo(new CommandResult(0, "", ""));
                    assertThat(read(Files.readAllBytes(copy)).orElseThrow().grants())
                            .contains(key);
                });
            }
        }
    }

    /** A loopback member has no kubelet to stop. */
    private static CommandResult check(LoopbackEtcd etcd, ExpectedData expected) {
        var script = Script.file("etcd/data/expected.sh").with("etcd/etcd.sh").text()
                + "\nstop_control_plane() { echo stopping; }\nrequire_expected_data";
        return etcd.session(HostAddresses.of(etcd.controlPlanes().get(0)))
                .run(new Command("expected", script, InputCodec.write(expected), Duration.ofMinutes(1)));
    }

    private static byte[] snapshot(LoopbackEtcd etcd) throws IOException {
        var file = new ByteArrayOutputStream();
        for (var chunk : etcd.post("/v3/maintenance/snapshot", "{}").lines().toList()) {
            file.writeBytes(JSON.readTree(chunk).at("/result/blob").binaryValue());
        }
        return file.toByteArray();
    }

    private static Optional<SnapshotObjects> read(byte[] snapshot) {
        return SnapshotObjects.read(sink -> {
            try {
                sink.write(snapshot, 0, 1000);
                sink.write(snapshot, 1000, snapshot.length - 1000);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
