package dev.kubeone.steps.network;

import static dev.kubeone.steps.network.NetworkCheck.NETWORK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkCheckTest {
    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
        host = new ScratchHost(root);
    }

    @Test
    void aRouteIntoThePodSubnetBlocksTheInstall() {
        host.command(
                "ip",
                "case $* in *'root 10.244'*) printf '%s\\n' '10.244.8.0/24 dev wg0' '10.244.1.0/24 dev flannel.1' ;; *'show to'*) echo eth0 ;; esac");

        assertThat(host.observe(NETWORK).routes()).containsExactly(new NetworkCheck.Route("10.244.8.0/24", "wg0"));
        assertThat(host.messages()).anyMatch(text -> text.startsWith("RoutesApart: "));
    }

    @Test
    void aNodeReportsTheRoutesThatALargerSubnetWouldCover(@TempDir Path container) {
        new ScratchHost(container).file("/root/run/flannel/subnet.env", "FLANNEL_NETWORK=10.244.0.0/17\n");

        var facts = host.node()
                .command("pgrep", "echo .." + container)
                .command("ip", "case $* in *'root 10.244.0.0/16') echo '10.244.200.0/24 dev wg0' ;; esac")
                .observe(NETWORK);

        assertThat(facts.routes()).containsExactly(new NetworkCheck.Route("10.244.200.0/24", "wg0"));
    }

    @Test
    void aBridgeOutsideThePodCidrIsFound() {
        assertThat(node("echo '{\"podCIDR\": \"10.244.5.0/24\"}'").wrongRange())
                .contains(new NetworkCheck.Range("10.244.1.1/24", "10.244.5.0/24"));
        assertThat(node("echo '{\"podCIDR\": \"10.244.1.0/24\"}'").wrongRange()).isEmpty();
    }

    @Test
    void withoutTheApiThePodCidrIsUnknown() {
        assertThat(node("echo 'curl: (28) timed out' >&2; return 28").wrongRange())
                .isEmpty();
        assertThat(host.messages())
                .contains("could not check the node's pod range: https://192.0.2.10:6443: timed out");
    }

    private NetworkCheck.Facts node(String curl) {
        return host.node()
                .command("openssl", "echo '9:d=5 hl=2 l=16 prim: UTF8STRING :system:node:cp-1'")
                .command("ip", "echo '4: cni0 inet 10.244.1.1/24'")
                .command("curl", curl)
                .observe(NETWORK);
    }
}
