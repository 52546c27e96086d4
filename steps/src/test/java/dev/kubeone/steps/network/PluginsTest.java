package dev.kubeone.steps.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.scripts.ScriptFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests deriving the required CNI plugin binaries from a node's CNI configuration. */
class PluginsTest {
    @TempDir
    private Path folder;

    @Test
    void canalPolicyIsNotAPlugin() throws IOException {
        Files.writeString(folder.resolve("10-canal.conflist"), """
                {"name": "k8s-pod-network", "plugins": [
                  {"type": "calico", "ipam": {"type": "host-local", "subnet": "usePodCidr"},
                   "policy": {
                     "type": "k8s"
                   }},
                  {"type": "portmap", "capabilities": {"portMappings": true}}]}
                """);
        var bash = new ProcessBuilder(
                        "bash", "-c", ScriptFiles.text("network/pod-range.sh") + "\nplugins 10-canal.conflist")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                .containsExactly("calico", "host-local", "portmap");
    }
}
