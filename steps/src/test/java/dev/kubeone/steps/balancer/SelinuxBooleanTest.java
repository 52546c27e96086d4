package dev.kubeone.steps.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.scripts.Script;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SELinux cannot be enabled on lab hosts, so its two commands are functions here. */
class SelinuxBooleanTest {
    @TempDir
    private Path root;

    private ScratchHost host;

    @BeforeEach
    void host() {
        host = new ScratchHost(root)
                .command("getsebool", "echo \"$1 --> $(cat " + root + "/$1)\"")
                .command("setsebool", "[[ $1 == -P ]] && echo $3 >" + root + "/$2")
                .command("ip", "echo '192.0.2.0/24 dev eth0'")
                .input("VIRTUAL_IP", "192.0.2.10");
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "on"})
    void theBooleanIsOnWhileTheEndpointExists(String before) {
        host.file("/haproxy_connect_any", before);
        assertThat(host.observe(BalancerCheck.BALANCER).confined()).isEqualTo(before.equals("off"));

        host.input("VIRTUAL_ADDRESS", "192.0.2.10")
                .runJob(Script.file("family/rhel/ConfigureBalancer.sh").with("balancer/built-in.sh"));
        assertThat(host.observe(BalancerCheck.BALANCER).confined()).isFalse();

        host.input("VIRTUAL_ADDRESS", "").runJob(new ConfigureBalancer().script("rhel"));
        assertThat(root.resolve("haproxy_connect_any")).hasContent(before);
    }
}
