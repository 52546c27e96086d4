package dev.kubeone.steps.dns;

import static dev.kubeone.steps.dns.DnsCheck.DNS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.kubeadm.KubeletSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DnsCheckTest {
    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
        host = new ScratchHost(root);
    }

    @Test
    void aLoopbackServerAndAMissingLocalhostBlock() {
        host.file("/etc/resolv.conf", "nameserver 127.0.0.53\n").file("/etc/hosts", "# 127.0.0.1 localhost\n");

        assertThat(host.observe(DNS).unusableServers())
                .containsExactly(new DnsCheck.NameServer("127.0.0.53", "/etc/resolv.conf"));
        assertThat(host.messages())
                .anyMatch(text -> text.startsWith("NameServersReachable: "))
                .anyMatch(text -> text.startsWith("LocalhostNamed: "));
    }

    @Test
    void theUpstreamServersOfSystemdResolvedCount() {
        host.command("systemctl", "true")
                .file("/etc/resolv.conf", "nameserver 127.0.0.53\n")
                .file("/run/systemd/resolve/resolv.conf", "nameserver 192.0.2.53")
                .file("/etc/hosts", "127.0.0.1\tlocalhost\n");

        assertThat(host.observe(DNS)).isEqualTo(new DnsCheck.Facts(List.of(), Optional.empty(), List.of(), false));
    }

    @Test
    void aCacheThatIsTurnedOffStaysWhileRunningPodsUseIt() {
        var sandboxes = "/var/lib/containerd/io.containerd.grpc.v1.cri/sandboxes/";
        var tasks = "/run/containerd/io.containerd.runtime.v2.task/k8s.io/";
        var spec = "{\"io.kubernetes.cri.sandbox-name\":\"%s\",\"io.kubernetes.cri.sandbox-namespace\":\"shop\"}";
        host.input("RETIRED_CACHE", KubeletSettings.LOCAL_DNS)
                .file(sandboxes + "old/resolv.conf", "nameserver 169.254.20.10\n")
                .file(tasks + "old/config.json", spec.formatted("web-1"))
                .file(sandboxes + "new/resolv.conf", "nameserver 10.96.0.10\n")
                .file(tasks + "new/config.json", spec.formatted("web-2"))
                .file(sandboxes + "stopped/resolv.conf", "nameserver 169.254.20.10\n");

        assertThat(host.observe(DNS).cacheUsers()).containsExactly("shop/web-1");
    }
}
