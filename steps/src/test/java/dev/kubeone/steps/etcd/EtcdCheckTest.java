package dev.kubeone.steps.etcd;

import static dev.kubeone.steps.etcd.EtcdCheck.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EtcdCheckTest {
    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
        host = new ScratchHost(root);
    }

    @Test
    void anAlarmBlocksWithoutTheApi() {
        member("echo '{\"header\":{\"member_id\":\"1\"},\"errors\":[\"memberID:1 alarm:NOSPACE \"]}'");

        assertThat(host.observe(ETCD).alarm()).contains("NOSPACE");
        assertThat(host.messages()).anyMatch(text -> text.matches("EtcdAlarm: .*NOSPACE.*"));
    }

    @Test
    void aMemberWithoutANameNeverStarted() {
        member(
                "echo '{\"header\":{\"member_id\":\"1\"},\"leader\":\"1\",\"members\":[{\"ID\":\"1\",\"name\":\"cp-1\",\"peerURLs\":[\"https://192.0.2.11:2380\"]},{\"ID\":\"2\",\"peerURLs\":[\"https://192.0.2.19:2380\"]}]}'");

        assertThat(host.observe(ETCD).unstartedMembers()).containsExactly("https://192.0.2.19:2380");
        assertThat(host.messages()).anyMatch(text -> text.contains("https://192.0.2.19:2380"));
    }

    @Test
    void aTimeoutIsUnknownAndKeepsTheOtherFacts() {
        member("echo 'curl: (28) timed out' >&2; return 28");
        host.file("/var/lib/etcd/backup.db", "").file("/var/lib/etcd/member/wal", "");

        assertThat(host.observe(ETCD).otherFiles()).containsExactly("/var/lib/etcd/backup.db");
        assertThat(host.messages()).contains("could not check etcd: timed out");
    }

    @Test
    void aStoppedMemberIsDamagedOnlyWithoutItsLogOrWithAnErrorAboutItsData() {
        member("return 7");
        assertThat(host.observe(ETCD).damage()).contains("no write-ahead log");

        var log = "/var/log/pods/kube-system_etcd-cp-1_1/etcd/0.log";
        host.file("/var/lib/etcd/member/wal/0-0.wal", "").file(log, "fatal: bind: address already in use");
        assertThat(host.observe(ETCD).damage()).isEmpty();

        host.file(log, "panic: tocommit(4711) is out of range [lastIndex(0)]");
        assertThat(host.observe(ETCD).damage()).contains("tocommit is out of range");
    }

    private void member(String curl) {
        host.node().file("/etc/kubernetes/manifests/etcd.yaml", "").command("curl", curl);
    }
}
