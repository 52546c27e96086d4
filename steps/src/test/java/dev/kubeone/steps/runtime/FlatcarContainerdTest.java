package dev.kubeone.steps.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlatcarContainerdTest {
    /** containerd exits if the file that --config names is missing, and Flatcar has none in /etc. */
    @Test
    void containerdIsRestartedOnceAfterItsConfigurationIsWritten(@TempDir Path root) {
        var host = new ScratchHost(root)
                .file("/var/lib/kubeone/cluster", "demo")
                .command(
                        "systemctl",
                        "if [[ $1 == restart ]]; then cat " + root + "/etc/containerd/config.toml >>" + root
                                + "/started-with; fi")
                .command("test", "true")
                .input("CONTAINERD_CONFIG", "# Written by kubeone\n")
                .input("REGISTRIES", "");

        host.runJob(new InstallContainerd().script("flatcar"));
        host.runJob(new InstallContainerd().script("flatcar"));

        assertThat(root.resolve("started-with")).hasContent("# Written by kubeone\n");
    }
}
