package dev.kubeone.steps.firewall;

import static dev.kubeone.steps.firewall.FirewallCheck.FIREWALL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirewallCheckTest {
    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
        host = new ScratchHost(root);
    }

    @Test
    void onlyPortsThatARuleRejectsAreFiltered() {
        host.command(
                "iptables",
                "if [[ $2 == INPUT ]]; then printf '%s\\n' '-P INPUT DROP' '-A INPUT -p tcp -m multiport --dports 2379:2380,10250:10259 -j ACCEPT'; fi");

        assertThat(host.observe(FIREWALL).filtered()).containsExactly(new FirewallCheck.Port("6443", "-P INPUT DROP"));
        assertThat(host.messages()).anyMatch(text -> text.matches("PortsOpen: .*6443.*"));
    }

    @Test
    void aListenerIsNamedWithItsProcess() {
        host.file("/proc/net/tcp", "0: 00000000:192B 00000000:0000 0A\n")
                .command("ss", "echo 'LISTEN 0 1 0.0.0.0:6443 0.0.0.0:* users:((\"haproxy\",pid=7,fd=3))'");

        assertThat(host.observe(FIREWALL).listeners())
                .containsExactly(new FirewallCheck.Port("6443", "haproxy (pid 7)"));
    }
}
