package dev.kubeone.steps.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.SafetyFacts.ApiUse;
import dev.kubeone.model.facts.SafetyFacts.EtcdFacts;
import dev.kubeone.model.facts.SafetyFacts.Probe;
import dev.kubeone.steps.scripts.Script;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ControlPlaneStateTest {
    private static final int PAGE = 4096;
    private static final String STATUS = "etcd.status={\"header\":{\"member_id\":\"1\"},\"leader\":\"1\"}\n";

    @Test
    void aHealthyMemberWithAnAlarmAndADeprecatedApi() {
        var state = new ControlPlaneState("cp-1", """
                etcd.health={"health":"true","reason":""}
                etcd.members={"header":{},"members":[{"ID":"1","name":"cp-1"},{"ID":"2","name":"cp-2"},{"ID":"3","name":"","isLearner":true}]}
                etcd.status={"version":"3.6.5","dbSize":"2297856","header":{"member_id":"1"},"errors":["memberID:1 alarm:NOSPACE ","memberID:2 alarm:NOSPACE "],"leader":"1"}
                deprecated=group="flowcontrol.apiserver.k8s.io",removed_release="1.32",resource="flowschemas",subresource="",version="v1beta3"} 1
                deprecated=group="",removed_release="",resource="endpoints",subresource="",version="v1"} 1
                """);

        assertThat(state.etcd())
                .isEqualTo(new EtcdFacts("cp-1", "", 2, 2297856, List.of("NOSPACE"), List.of(), Map.of()));
        assertThat(state.deprecatedApis())
                .containsExactly(new ApiUse("flowcontrol.apiserver.k8s.io/v1beta3", "flowschemas", "1.32", "cp-1"));
    }

    /** The fixture is the database of a three-member etcd 3.5.21 cluster, truncated after its last page. */
    @Test
    void findsMembersPresentOnlyInDatabase(@TempDir Path folder) throws Exception {
        var stored = storedMembers(database(folder), 10)
                .lines()
                .map(line -> "etcd.stored=" + line + "\n")
                .collect(Collectors.joining());

        var answers = """
                etcd.health={"health":"true"}
                etcd.status={"header":{"member_id":"1"},"leader":"1"}
                etcd.members={"members":[{"ID":"2343026294211479585","name":"b"},{"ID":"15985099378392235387","name":"a"},\
                {"ID":"7","name":"d","peerURLs":["http://127.0.0.1:12383"]}]}
                """;
        assertThat(new ControlPlaneState("cp-1", answers + stored).etcd().unlike())
                .containsExactly("c (http://127.0.0.1:12382) was removed", "d (http://127.0.0.1:12383) is missing");
    }

    /** etcd reuses a page for a value while it is read. The page then seems to have tens of thousands of entries. */
    @Test
    void aPageThatWasOverwrittenEndsTheReadWithoutAResult(@TempDir Path folder) throws Exception {
        var database = database(folder);
        var bytes = Files.readAllBytes(database);
        Arrays.fill(bytes, 2 * PAGE, bytes.length, (byte) 'b');
        Files.write(database, bytes);

        assertThat(storedMembers(database, 1)).isEqualTo("no result\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                STATUS + "etcd.health=<html>",
                "etcd.failed.status=28 Operation timed out after 5001 milliseconds",
                STATUS
                        + "etcd.health={\"health\":\"true\"}\netcd.failed.members=28 Operation timed out after 5001 milliseconds",
                STATUS
                        + "etcd.health={\"health\":\"true\"}\netcd.members={\"code\":14,\"message\":\"etcdserver: request timed out\"}"
            })
    void silenceAndUnreadableResponsesAreUnknown(String output) {
        var etcd = new ControlPlaneState("cp-1", output).etcd();

        assertThat(etcd.problem()).isEmpty();
        assertThat(etcd.whyUnknown(Probe.MEMBER)).isPresent();
    }

    @Test
    void aRefusedConnectionAndEtcdsOwnReportAreProblems() {
        var refused =
                new ControlPlaneState("cp-1", "etcd.failed.status=7 Failed to connect to 127.0.0.1 port 2379").etcd();
        var leaderless = new ControlPlaneState(
                        "cp-1", STATUS + "etcd.health={\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}")
                .etcd();

        assertThat(refused.problem()).isEqualTo("connection refused");
        assertThat(leaderless.problem()).isEqualTo("its health check failed: RAFT NO LEADER");
        assertThat(List.of(refused, leaderless)).allMatch(etcd -> etcd.unknown().isEmpty());
    }

    private Path database(Path folder) throws IOException {
        var database = folder.resolve("db");
        try (var packed = new GZIPInputStream(getClass().getResourceAsStream("/etcd-3.5-members.db.gz"))) {
            Files.copy(packed, database);
        }
        return database;
    }

    private static String storedMembers(Path database, int seconds) throws IOException {
        var script = Script.file("etcd/etcd-store.sh").text() + "\nstored_members \"$ETCD_DATABASE\" " + seconds
                + " || echo no result";
        var process = new ProcessBuilder("timeout", "50", "bash", "-c", script);
        process.environment().put("ETCD_DATABASE", database.toString());
        return new String(process.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
