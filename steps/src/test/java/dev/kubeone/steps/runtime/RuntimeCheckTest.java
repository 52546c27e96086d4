package dev.kubeone.steps.runtime;

import static dev.kubeone.steps.runtime.RuntimeCheck.RUNTIME;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuntimeCheckTest {
    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
        host = new ScratchHost(root);
    }

    private static final String CONFIG = "/etc/containerd/config.toml";

    @Test
    void thePackagesDefaultIsNotUserManaged() {
        assertThat(host.file(CONFIG, "# comment\ndisabled_plugins = [\"cri\"]\n")
                        .observe(RUNTIME)
                        .customConfig())
                .isEmpty();
    }

    @Test
    void settingsThatPodsWouldMissBlockTheInstall() {
        var facts = host.file(
                        CONFIG,
                        "root = \"/data\"\n[plugins.cri.containerd.runtimes.runc]\n[plugins.cri.containerd.runtimes.nvidia]\n")
                .observe(RUNTIME);

        assertThat(facts.customConfig()).contains(CONFIG);
        assertThat(facts.customSettings()).hasSize(2);
        assertThat(host.messages()).anyMatch(text -> text.matches("ContainerdSettings: .*/data.*nvidia.*"));
    }
}
