package dev.kubeone.steps.etcd.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.scripts.Script;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the checks around a member's restart against responses in the format of etcd's gateway. */
class MemberRestartTest {
    private static String bash(String script) throws IOException {
        var functions =
                Script.file("etcd/storage/member.sh").with("etcd/etcd.sh").text();
        var process = new ProcessBuilder("bash", "-c", functions + script)
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    @ParameterizedTest
    @CsvSource({
        "10, 100, ''",
        "10, 99, its revision fell from 100 to 99",
        "11, 200, it belongs to cluster b instead of a"
    })
    void theMemberMustReturnWithItsData(int cluster, int revision, String why) throws IOException {
        assertThat(bash("""
                ask_member() { echo '{"header":{"cluster_id":"%d","revision":"%d"}}'; }
                known_cluster=10 known_revision=100
                member_lost_data
                """.formatted(cluster, revision))).isEqualTo(why);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, yes", "3, 123, yes", "3, 12, no", "5, 1234, yes", "5, 123, no"})
    void theOthersMustKeepTheQuorum(int members, String healthy, String allowed) throws IOException {
        assertThat(bash("""
                ask_member() {
                  case $1 in
                    */status) echo '{"header":{"member_id":"1"}}' ;;
                    */list) for n in $(seq %d); do echo '{"ID":"'$n'","clientURLs":["m'$n'"]}'; done ;;
                    *) [[ $1 == m[%s]/health* ]] ;;
                  esac
                }
                others_have_quorum && echo yes || echo no
                """.formatted(members, healthy))).isEqualTo(allowed);
    }
}
