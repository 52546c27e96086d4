package dev.kubeone.steps.kubelet;

import static dev.kubeone.steps.kubelet.KubeletCheck.KUBELET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeletCheckTest {
    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
        host = new ScratchHost(root);
    }

    @Test
    void flagsAndDropInsAreReportedWithoutTheirSecrets() {
        host.file("/etc/default/kubelet", "KUBELET_EXTRA_ARGS=\"--network-plugin=cni --v=2\"")
                .file(
                        "/etc/systemd/system/containerd.service.d/proxy.conf",
                        "[Service]\nEnvironment=\"HTTP_PROXY=http://u:secret@p\"\n");

        var facts = host.observe(KUBELET);

        assertThat(facts.flags()).extracting(KubeletCheck.Flag::text).containsExactly("--network-plugin=cni", "--v=2");
        assertThat(facts.dropIns()).extracting(KubeletCheck.DropIn::settings).containsExactly("HTTP_PROXY");
        assertThat(host.messages()).anyMatch(text -> text.startsWith("KubeletFlags: "));
    }

    @ParameterizedTest
    @CsvSource({
        "error crash, bad flag",
        "error crash error stop, ''",
        "error crash crash, ''",
        "stop error crash, bad flag"
    })
    void onlyTheErrorOfTheLastExitIsQuoted(String events, String quoted) {
        var lines = Map.of(
                "error", "E0101 10:00:00 run.go:72] \"command failed\" err=\"bad flag\"",
                "crash", "kubelet.service: Main process exited, code=exited, status=1/FAILURE",
                "stop", "kubelet.service: Deactivated successfully.");
        var journal = Stream.of(events.split(" ")).map(lines::get).collect(Collectors.joining("\n"));
        host.node().command("systemctl", "echo ActiveState=inactive").command("journalctl", "echo '" + journal + "'");

        assertThat(host.observe(KUBELET).failure()).hasValue(quoted);
    }

    @Test
    void stoppedAndDuplicateStaticPodsAreFound() {
        host.node()
                .command("systemctl", "echo ActiveState=inactive")
                .file("/etc/kubernetes/manifests/etcd.yaml", "  name: etcd\n")
                .file("/etc/kubernetes/manifests/etcd.yaml.bak", "  name: etcd\n")
                .file(
                        "/var/log/pods/kube-system_etcd-cp-1_1/etcd/0.log",
                        "2026-01-01T00:00:00Z stderr F panic: bad page\n");

        var facts = host.observe(KUBELET);

        assertThat(facts.failure()).contains("");
        assertThat(facts.stoppedPods()).containsExactly(new KubeletCheck.StoppedPod("etcd", "panic: bad page"));
        assertThat(host.messages())
                .anyMatch(text -> text.startsWith("StaticPodsOnce: /etc/kubernetes/manifests/etcd.yaml.bak"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"level\":\"info\",\"msg\":\"ready\"};{\"level\":\"warn\",\"msg\":\"slow fdatasync\"}|",
                "E0101 lease expired;I0101 serving|",
                "I0101 starting;E0101 command failed|E0101 command failed",
                "{\"level\":\"info\"};panic: bad page;goroutine 1 [running]:|panic: bad page",
                "exec /usr/local/bin/etcd: exec format error|exec /usr/local/bin/etcd: exec format error"
            })
    void aLogIsQuotedOnlyIfItEndsWithAnError(String lines, String quoted) {
        host.node()
                .file("/etc/kubernetes/manifests/etcd.yaml", "  name: etcd\n")
                .file(
                        "/var/log/pods/kube-system_etcd-cp-1_1/etcd/0.log",
                        lines.replaceAll("([^;]+);?", "2026-01-01T00:00:00Z stderr F $1\n"));

        assertThat(host.observe(KUBELET).stoppedPods())
                .containsExactly(new KubeletCheck.StoppedPod("etcd", quoted == null ? "" : quoted));
    }
}
