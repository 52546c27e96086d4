package dev.kubeone.steps.endpoint;

import static dev.kubeone.steps.endpoint.EndpointCheck.ENDPOINT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndpointCheckTest {
    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
        host = new ScratchHost(root);
    }

    @Test
    void theApiOfAnotherClusterAndAnUnresolvedNameBlock() {
        host.command("timeout", "true").command("curl", "echo '{\"gitVersion\": \"v1.34.4\"}'");

        assertThat(host.observe(ENDPOINT).apiResponds()).isTrue();
        assertThat(host.messages())
                .anyMatch(text -> text.startsWith("EndpointUnused: "))
                .anyMatch(text -> text.startsWith("EndpointAddress: "));
    }

    @Test
    void anApiServerThatHangsIsUnknown() {
        host.node()
                .file("/etc/kubernetes/manifests/kube-apiserver.yaml", "")
                .command("getent", "echo 192.0.2.10 STREAM")
                .command("curl", "echo 'curl: (28) timed out' >&2; return 28");

        assertThat(host.observe(ENDPOINT).addresses()).containsExactly("192.0.2.10");
        assertThat(host.messages()).contains("could not check the API server: timed out");
    }
}
