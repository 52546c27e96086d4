package dev.kubeone.steps.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnpackagedContainerdTest {
    private static final String UNIT = "/etc/systemd/system/containerd.service";

    /** The Flatcar variant of the script installs no package. */
    @Test
    void itsUnitIsKeptForAResetButNotRestoredAsDrift(@TempDir Path root) {
        var state = root + "/var/lib/kubeone";
        var host = new ScratchHost(root)
                .file(UNIT, "theirs")
                .file("/var/lib/kubeone/record/files" + root + UNIT, "theirs")
                .command("systemctl", "echo \"$*\" >>" + root + "/calls")
                .command("test", "true")
                .input("CONTAINERD_CONFIG", "")
                .input("REGISTRIES", "")
                .input("UNPACKAGED", "$ROOT" + UNIT);

        host.runJob(new InstallContainerd().script("flatcar"));
        host.runJob(new InstallContainerd().script("flatcar"));

        assertThat(Path.of(root + UNIT)).doesNotExist();
        assertThat(Path.of(state + "/aside" + root + UNIT)).hasContent("theirs");
        assertThat(Path.of(state + "/record/files" + root + UNIT)).doesNotExist();
        assertThat(root.resolve("calls")).content().containsSubsequence("reenable", "restart containerd");
    }
}
