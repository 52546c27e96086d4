package dev.kubeone.lab;

import static dev.kubeone.lab.LoopbackEtcd.NAMES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.Example;
import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.etcd.data.MemberDataReader;
import dev.kubeone.steps.recover.Survivors;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Inspects real etcd members that do not respond, with each version of the lab's mirror. It starts no lab hosts. */
@OnLabHosts
@Tag(Tier.NIGHTLY)
class StoppedEtcdIT {

    private static final String PUT = "{\"key\":\"a2V5\"}";

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.kubeone.lab.LoopbackEtcd#binaries")
    void findsTheSurvivorAndTheMembersWithoutUsableData(Path binary, @TempDir Path folder) throws IOException {
        try (var etcd = new LoopbackEtcd(binary, folder)) {
            etcd.start();
            etcd.stop("cp-1");
            IntStream.range(0, 5).forEach(n -> etcd.accepted("/v3/kv/put", PUT));
            var running = read(etcd).get(1).state().orElseThrow();
            etcd.kill("cp-2");
            etcd.kill("cp-3");
            var database = Files.readAllBytes(etcd.data("cp-2").resolve("member/snap/db"));

            var stopped = read(etcd);

            assertThat(stopped).extracting(MemberData::problem).containsOnly("");
            assertThat(stopped.get(1).state())
                    .contains(new MemberData.State(
                            running.clusterId(), running.memberId(), false, running.index(), 0, running.voters()));
            assertThat(new Survivors(stopped).chosen("").map(Survivors.Candidate::host))
                    .contains("cp-2");
            assertThat(etcd.data("cp-2").resolve("member/snap/db")).hasBinaryContent(database);
            assertThat(folder.resolve("cp-2/work")).doesNotExist();
            assertThat(etcd.observe("cp-2").members())
                    .extracting(EtcdCheck.Member::name)
                    .hasSameElementsAs(NAMES);
            assertThat(etcd.observe("cp-2").damage()).isEmpty();

            Files.move(etcd.data("cp-1"), folder.resolve("not-mounted"));
            etcd.start("cp-1", List.of("cp-1"), "existing");
            assertThat(etcd.process("cp-1").await(Duration.ofMinutes(1)).code()).isNotZero();
            assertThat(etcd.observe("cp-1").lostItsData()).isTrue();
            Files.write(etcd.data("cp-3").resolve("member/snap/db"), new byte[database.length]);
            // Without a quorum, it runs but does not respond.
            etcd.start("cp-2");

            var damaged = read(etcd);

            assertThat(damaged.get(0).problem()).contains("no write-ahead log");
            assertThat(damaged.get(1).state()).isEqualTo(stopped.get(1).state());
            assertThat(damaged.get(2).problem()).contains("does not start on a copy of its data");
        }
    }

    private static List<MemberData> read(LoopbackEtcd etcd) {
        return MemberDataReader.readIncludingStopped(Example.bareCluster(), etcd);
    }
}
